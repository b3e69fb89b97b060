package io.productify.bench.sizes;

import io.productify.bench.sizes.TrueService.Part;
import io.productify.optimizer.tools.report.size.Size;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/** The sizes that other tools take from the same history, once. */
record Rivals(TrueService service, PlayedHistory history) {

  /**
   * KRR's published rule: the 95th percentile of the CPU, at least 10m, and the peak of the memory
   * with 15 % more, at least 100 MB.
   */
  List<Size> krr() {
    return service.parts().stream()
        .map(part ->
            new Size(
                Math.max(
                    0.01,
                    new Percentile(95)
                        .evaluate(history.all(step -> history.cores(part, step)).toArray())),
                Math.max(
                        1e8,
                        1.15 * history.all(step -> history.bytes(part, step)).max().orElseThrow())
                    / Size.GIBIBYTE))
        .toList();
  }

  /** Asks the recommender of VPA, which {@code bench/vpa} wraps. */
  List<Size> vpa(String program) {
    try {
      Process recommender =
          new ProcessBuilder(program).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      try (BufferedWriter samples = recommender.outputWriter()) {
        for (int step = 0; step < PlayedHistory.STEPS.length(); step++) {
          for (Part part : service.parts()) {
            samples.write(
                "%s %s %s %s %s%n"
                    .formatted(
                        part.name(),
                        PlayedHistory.STEPS.epochSecondAt(step),
                        Math.round(history.replicas(step)),
                        history.cores(part, step),
                        history.bytes(part, step)));
          }
        }
      }
      Map<String, Size> sizes =
          recommender
              .inputReader()
              .lines()
              .map(line -> line.split(" ", -1))
              .collect(
                  Collectors.toMap(
                      cells -> cells[0],
                      cells ->
                          new Size(
                              Double.parseDouble(cells[1]),
                              Double.parseDouble(cells[2]) / Size.GIBIBYTE)));
      return service.parts().stream()
          .map(part -> Objects.requireNonNull(sizes.get(part.name())))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
