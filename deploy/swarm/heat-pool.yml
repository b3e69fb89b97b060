heat_template_version: 2018-08-31
description: A pool of Swarm workers that swarmctl grows and shrinks. docs/reference/nodes.md explains it.

parameters:
  # Heat refuses to change these four, because it would rebuild or replace every worker without a drain.
  pool: {type: string, default: default, immutable: true}
  image: {type: string, immutable: true, description: "An image with Docker, cloud-init, systemd and curl, and os_shutdown_timeout=600"}
  flavor: {type: string, immutable: true}
  network: {type: string, immutable: true}
  manager: {type: string, description: The address of a manager that workers join}
  hook_url: {type: string, default: "", description: "The URL of swarmctl or of a load balancer before it; by default http://MANAGER:8889"}
  join_token: {type: string, hidden: true}
  hook_secret: {type: string, hidden: true}
  idle_cpu_nanoseconds: {type: number, default: 60000000000, description: "CPU time of a machine in 5 minutes; this is 0.2 CPUs"}

conditions:
  hooks_on_manager: {equals: [{get_param: hook_url}, ""]}

resources:
  hooks:
    type: OS::Heat::Value
    properties:
      value:
        if:
          - hooks_on_manager
          - list_join: ["", ["http://", {get_param: manager}, ":8889"]]
          - get_param: hook_url

  workers:
    type: OS::Heat::AutoScalingGroup
    properties:
      # Machines must come one at a time, so that the oldest in Heat is also the oldest in the swarm.
      min_size: 1
      max_size: 10
      # If an edit of this file does replace workers, each has the time to join before the next goes.
      # With a min_in_service above 0, Heat would add a worker to a small group at any update, and delete the oldest.
      rolling_updates: {min_in_service: 0, max_batch_size: 1, pause_time: 300}
      resource:
        type: OS::Nova::Server
        properties:
          image: {get_param: image}
          flavor: {get_param: flavor}
          networks: [{network: {get_param: network}}]
          metadata: {metering.server_group: {get_param: "OS::stack_id"}}
          user_data_format: RAW
          # A new token, address or secret reaches only new machines.
          user_data_update_policy: IGNORE
          user_data:
            str_replace:
              params:
                "%pool%": {get_param: pool}
                "%join_token%": {get_param: join_token}
                "%manager%": {get_param: manager}
                "%hook_url%": {get_attr: [hooks, value]}
                "%hook_secret%": {get_param: hook_secret}
                "%worker%": {get_file: swarmctl-worker}
                "%unit%": {get_file: swarmctl-pre-terminate.service}
              template: |
                #!/bin/sh -e
                install /dev/stdin /usr/local/bin/swarmctl-worker <<'END'
                %worker%
                END
                install -m 644 /dev/stdin /etc/systemd/system/swarmctl-pre-terminate.service <<'END'
                %unit%
                END
                install -m 600 /dev/stdin /etc/swarmctl-worker.env <<'END'
                HOOK_URL=%hook_url%
                HOOK_SECRET=%hook_secret%
                END
                /usr/local/bin/swarmctl-worker label '%pool%'
                systemctl restart docker
                # Containers must not read this script, with its token, from the metadata service.
                iptables -I DOCKER-USER -d 169.254.169.254 -j REJECT
                docker swarm join --token %join_token% %manager%:2377
                systemctl enable --now swarmctl-pre-terminate

  scale_out:
    type: OS::Heat::ScalingPolicy
    properties: {auto_scaling_group_id: {get_resource: workers}, adjustment_type: change_in_capacity, scaling_adjustment: 1}

  scale_in:
    type: OS::Heat::ScalingPolicy
    properties: {auto_scaling_group_id: {get_resource: workers}, adjustment_type: change_in_capacity, scaling_adjustment: -1}

  # The alarm asks swarmctl. It must never call scale_in itself.
  idle:
    type: OS::Aodh::GnocchiAggregationByResourcesAlarm
    properties:
      metric: cpu
      aggregation_method: rate:mean
      granularity: 300
      evaluation_periods: 3
      comparison_operator: lt
      threshold: {get_param: idle_cpu_nanoseconds}
      resource_type: instance
      repeat_actions: true
      query:
        str_replace:
          template: '{"=": {"server_group": "STACK"}}'
          params: {STACK: {get_param: "OS::stack_id"}}
      alarm_actions:
        - str_replace:
            template: HOOKS/scale-in-request?pool=POOL&secret=SECRET
            params: {HOOKS: {get_attr: [hooks, value]}, POOL: {get_param: pool}, SECRET: {get_param: hook_secret}}

outputs:
  scale_out_url: {value: {get_attr: [scale_out, alarm_url]}}
  scale_in_url: {value: {get_attr: [scale_in, alarm_url]}}
