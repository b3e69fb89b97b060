package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.tools.report.survey.LoadUnit;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ten replicas have run for a week, and a replay has saved 400 of their 1,680 hours. */
class GpuHoursTest {

  private static ServiceReport row(double gpus) {
    ServiceReport.Replicas ten = new ServiceReport.Replicas(10, 10);
    ServiceReport.Setting one = new ServiceReport.Setting(1, "");
    ServiceReport.Chart chart =
        new ServiceReport.Chart(0, 300, List.of(), List.of(), List.of(), List.of());
    return new ServiceReport(
        "chat",
        "vllm:chat",
        List.of(),
        "",
        "",
        ServiceReport.Verdict.SAVES,
        "",
        LoadUnit.TOKENS,
        null,
        new ServiceReport.Use(ten, Double.NaN, Double.NaN, Double.NaN, gpus),
        new ServiceReport.Past(7, 1680, 99.5, 0, 0, 2000, false, 1, one, one, 1, 1),
        new ServiceReport.Planned(
            99,
            1280,
            400,
            Double.NaN,
            ten,
            Double.NaN,
            Double.NaN,
            ten,
            "",
            null,
            99,
            "",
            "",
            chart),
        new ServiceReport.Notes("", List.of(), List.of(), ""),
        null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2 | it ran 3,360 GPU-hours a week, and would save at least 800.",
        "NaN | it ran 1,680 GPU-hours a week, if a replica has one GPU, and would save at least 400."
      })
  void theHoursAreThoseOfAllGpusOfAReplica(double gpus, String sentence) {
    assertThat(ReportWords.notes(row(gpus))).singleElement().asString().startsWith(sentence);
  }
}
