package io.productify.optimizer.simulation.search;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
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
 * Keeps the {@link Baselines} or the {@link TrueLimit} of each seed in a file, because they take
 * longer than the optimizer's own run.
 *
 * @param version files of another version are replaced
 */
record BaselineCache(Path folder, long version) {

  private static final ObjectMapper JSON = new ObjectMapper();

  private record Entry<T>(long version, T result) {}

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
    return kept(seed, Baselines.class, play);
  }

  TrueLimit limit(long seed, Supplier<TrueLimit> play) {
    return kept(seed, TrueLimit.class, play);
  }

  private <T> T kept(long seed, Class<T> type, Supplier<T> play) {
    Path file = folder.resolve("seed-" + seed + ".json");
    try {
      Optional<T> kept = read(file, type);
      if (kept.isPresent()) {
        return kept.get();
      }
      T played = play.get();
      Files.createDirectories(folder);
      Files.writeString(file, JSON.writeValueAsString(new Entry<>(version, played)));
      return played;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private <T> Optional<T> read(Path file, Class<T> type) throws IOException {
    JavaType entryType = JSON.getTypeFactory().constructParametricType(Entry.class, type);
    try {
      return Files.exists(file)
          ? Optional.of(JSON.<Entry<T>>readValue(Files.readString(file), entryType))
              .filter(entry -> entry.version == version)
              .map(Entry::result)
          : Optional.empty();
    } catch (JsonProcessingException ofOtherCodeOrCutOff) {
      return Optional.empty();
    }
  }
}
