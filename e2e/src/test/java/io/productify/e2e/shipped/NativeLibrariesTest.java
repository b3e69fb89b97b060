package io.productify.e2e.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("quick")
class NativeLibrariesTest {

  @Test
  void eachJarOfTheOptimizerHasTheLibrariesOfOnePlatformAtMost() throws IOException {
    try (Stream<Path> jars =
        Files.list(Parts.fromSystemProperties().optimizer().resolveSibling("lib/main"))) {
      assertThat(jars)
          .anyMatch(jar -> jar.toString().contains("sqlite"))
          .allSatisfy(jar -> assertThat(foldersWithLibraries(jar)).hasSizeLessThan(2));
    }
  }

  private static List<Path> foldersWithLibraries(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.matches(".*\\.(so|dll|dylib|jnilib|a)"))
          .map(name -> Path.of(name).resolveSibling(""))
          .distinct()
          .toList();
    }
  }
}
