package io.productify.optimizer.demo;

import io.productify.optimizer.tools.Tool;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Command {@code demo}: starts the service for its console, with a clock and a decision log of its
 * own.
 */
@Command(
    name = Demo.NAME,
    header = "Plays one day of a simulated shop, in half a minute.",
    description =
        "Plays one day of a simulated shop in half a minute. The real optimizer plans, and beside it stands the best reactive rule for the same day.")
public final class Demo extends Tool {

  static final String NAME = "demo";
  static final String STAY = "--stay";
  static final String LLM = "--llm";
  static final String OUTAGE = "--outage";

  /** Keys of an installation on this machine that would change the console's address or the day. */
  private static final List<String> UNSET =
      List.of(
          "token-file",
          "tls.cert-file",
          "tls.key-file",
          "tls.client-ca-file",
          "tls.port",
          "decisions.user",
          "decisions.password",
          "decisions.password-file",
          "shadow.engines");

  @Option(names = STAY, description = "Keep the console running after the day, until Ctrl-C.")
  private boolean stay;

  @Option(names = OUTAGE, description = "Let the shop's database fail for 40 minutes of the day.")
  private boolean outage;

  @Option(names = LLM, description = "Play a day of LLM servers instead, beside a tuned KEDA.")
  private boolean llm;

  @Option(
      names = "--report",
      description = "Show the report on an invented fleet instead, and write it into this folder.")
  private boolean report;

  @Override
  protected int run() {
    if (llm && (report || outage)) {
      throw new ParameterException(
          command(), "--llm plays another day, so leave out " + (report ? "--report" : OUTAGE));
    }
    if (report) {
      if (stay) {
        throw new ParameterException(command(), "--report has no console, so leave out --stay");
      }
      if (outage) {
        throw new ParameterException(command(), "--report plays no day, so leave out " + OUTAGE);
      }
      return command()
          .getParent()
          .execute("report", "--invented=8", "--core-price=0.03", "--memory-price=0.004");
    }
    try {
      configure(Files.createTempDirectory("productify-demo"));
    } catch (IOException e) {
      return failed(
          "cannot write to the temporary folder, which -Djava.io.tmpdir names: " + e.getMessage());
    }
    Quarkus.run(
        PlayedDay.class,
        (code, failure) -> System.exit(failure == null ? code : failed(oneLine(failure))),
        NAME,
        stay ? STAY : "",
        outage ? OUTAGE : "",
        llm ? LLM : "");
    return 0;
  }

  private void configure(Path folder) throws IOException {
    Stream.of("", "clock", "clock.next", "log.db", "log.db-wal", "log.db-shm")
        .forEach(name -> folder.resolve(name).toFile().deleteOnExit());
    // In the user's time zone, so that the console shows the same times.
    int local = ZoneId.systemDefault().getRules().getOffset(Day.START).getTotalSeconds();
    ZoneOffset zone = ZoneOffset.ofTotalSeconds(local - local % (int) Day.STEP.toSeconds());
    Instant start = llm ? ModelDay.START : Day.START.toInstant(zone);
    Path clock = Files.writeString(folder.resolve("clock"), start.toString());
    UNSET.forEach(key -> System.setProperty("optimizer." + key, ""));
    Map.of(
            "quarkus.http.host",
            "127.0.0.1",
            "quarkus.http.port",
            "0",
            "quarkus.log.level",
            "ERROR",
            "optimizer.token",
            HexFormat.of().toHexDigits(new SecureRandom().nextLong()),
            "optimizer.mode",
            "serve",
            "optimizer.engine",
            "exact",
            "optimizer.only-test-data",
            "true",
            "optimizer.test-clock-file",
            clock.toString(),
            "optimizer.timezone",
            (llm ? ZoneOffset.UTC : zone).getId(),
            "optimizer.decisions.url",
            "jdbc:sqlite:" + folder.resolve("log.db"))
        .forEach(System::setProperty);
  }
}
