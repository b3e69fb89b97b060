package io.productify.optimizer.simulation.search;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.view.baseline.PodAutoscaler;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Keeps the {@link Baselines} of each seed in a file, because they take longer than the optimizer's
 * own run.
 *
 * @param version files of another version are replaced
 */
record BaselineCache(Path folder, long version) {

  private static final ObjectMapper JSON = new ObjectMapper();

  private record Entry(long version, Baselines baselines) {}

  /** Returns a cache that lasts until the simulation, the search or the HPA has other code. */
  static BaselineCache in(Path folder) {
    CRC32 checksum = new CRC32();
    Path search = Path.of("target/test-classes", World.class.getPackageName().split("\\.", -1));
    try (Stream<Path> simulation = Files.walk(Path.of("target/classes"));
        Stream<Path> judge = Files.walk(search);
        InputStream hpa = PodAutoscaler.class.getResourceAsStream("PodAutoscaler.class")) {
      for (Path file :
          Stream.concat(simulation, judge).filter(Files::isRegularFile).sorted().toList()) {
        checksum.update(Files.readAllBytes(file));
      }
      checksum.update(hpa.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new BaselineCache(folder, checksum.getValue());
  }

  Baselines of(long seed, Supplier<Baselines> play) {
    Path file = folder.resolve("seed-" + seed + ".json");
    try {
      Optional<Baselines> kept = read(file);
      if (kept.isPresent()) {
        return kept.get();
      }
      Baselines played = play.get();
      Files.createDirectories(folder);
      Files.writeString(file, JSON.writeValueAsString(new Entry(version, played)));
      return played;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<Baselines> read(Path file) throws IOException {
    try {
      return Files.exists(file)
          ? Optional.of(JSON.readValue(Files.readString(file), Entry.class))
              .filter(entry -> entry.version == version)
              .map(Entry::baselines)
          : Optional.empty();
    } catch (JsonProcessingException ofOtherCodeOrCutOff) {
      return Optional.empty();
    }
  }
}
