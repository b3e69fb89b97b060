"""Lets vLLM run without a GPU: its API, scheduler and metrics are real, and each forward pass is a wait.

The times are those of a GPU that is ten times slower than an H200 with Llama-3.1-8B.
"""

import time
from concurrent.futures import Future
from typing import Any

import torch
from vllm.v1.core.sched.output import SchedulerOutput
from vllm.v1.executor.abstract import Executor
from vllm.v1.kv_cache_interface import FullAttentionSpec
from vllm.v1.outputs import ModelRunnerOutput

ITERATION_SECONDS = 0.045
TOKEN_SECONDS = 0.00022

# Any token but the model's end of a sequence.
GENERATED_TOKEN = 7


class WaitingExecutor(Executor):  # type: ignore[misc]
    """Has no workers, and answers in their place."""

    def _init_executor(self) -> None:
        self.unread_prompt: dict[str, int] = {}

    def check_health(self) -> None:
        """Nothing here can fail."""

    def collective_rpc(self, method: str, *_: Any, **__: Any) -> list[Any]:
        """Describes a worker with one layer and a gibibyte of cache."""
        match method:
            case "get_supported_tasks":
                return [("embed",) if self.vllm_config.model_config.runner_type == "pooling" else ("generate",)]
            case "determine_available_memory":
                return [1 << 30]
            case "get_supported_kv_cache_layouts":
                return [["LBHNC"]]
            case "get_kv_cache_spec":
                block_size = self.vllm_config.cache_config.block_size
                layer = FullAttentionSpec(block_size=block_size, num_kv_heads=1, head_size=64, dtype=torch.float16)
                return [{"model.layers.0.attn": layer}]
            case "compile_or_warm_up_model":
                return []
            case _:
                return [None]

    def execute_model(self, batch: SchedulerOutput, non_block: bool = False) -> Any:
        """Gives a token or an embedding to each request whose prompt has been read. Nothing is ever preempted."""
        for request in batch.scheduled_new_reqs:
            self.unread_prompt[request.req_id] = len(request.prompt_token_ids) - request.num_computed_tokens
        for name, tokens in batch.num_scheduled_tokens.items():
            self.unread_prompt[name] -= tokens
        names = list(batch.num_scheduled_tokens)
        pools = self.vllm_config.model_config.runner_type == "pooling"
        read = [self.unread_prompt[name] <= 0 for name in names]
        output = ModelRunnerOutput(
            req_ids=names,
            req_id_to_index={name: index for index, name in enumerate(names)},
            sampled_token_ids=[[GENERATED_TOKEN] if done and not pools else [] for done in read],
            pooler_output=[torch.ones(4) if done else None for done in read] if pools else None,
        )
        for name in batch.finished_req_ids:
            self.unread_prompt.pop(name, None)
        if names:
            time.sleep(ITERATION_SECONDS + TOKEN_SECONDS * batch.total_num_scheduled_tokens)
        if not non_block:
            return output
        result: Future[ModelRunnerOutput] = Future()
        result.set_result(output)
        return result
