package org.farkas.app.jvm.builds;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.InvalidModuleDescriptorException;
import java.lang.module.ModuleDescriptor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.base.OwnedFiles;
import org.farkas.job.output.OutputFolder;
import org.jspecify.annotations.NullMarked;

/**
 * Surefire runs a module with a {@code module-info.java} on the module path, and trials use the
 * class path. There, a {@code provides} clause needs a file in {@code META-INF/services}.
 */
@NullMarked
final class ModuleServices {
  private static final String DESCRIPTOR = "module-info.class";
  private static final String FOLDER = "farkas-services";
  private static final String SERVICES = "META-INF/services/";

  private ModuleServices() {}

  /** Writes these files beside the class folder, if the class folders of a path need any. */
  static Optional<Path> folder(Path classes, List<Path> classPath) {
    if (!Files.exists(classes.resolve(DESCRIPTOR))) {
      return Optional.empty();
    }
    Map<String, String> files = new TreeMap<>();
    classPath.stream()
        .map(it -> it.resolve(DESCRIPTOR))
        .filter(Files::isRegularFile)
        .flatMap(ModuleServices::services)
        .forEach(
            it ->
                files.merge(
                    it.service(), String.join("\n", it.providers()) + "\n", String::concat));
    if (files.isEmpty()) {
      return Optional.empty();
    }
    Path folder = classes.resolveSibling(FOLDER);
    OwnedFiles written = OwnedFiles.withoutRecord(folder, path -> path.startsWith(SERVICES));
    try {
      written.deleteBelow(SERVICES, files::containsKey);
      for (Map.Entry<String, String> each : files.entrySet()) {
        written.write(SERVICES + each.getKey(), each.getValue().getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new OutputFolder(folder, "", true).notWritable(e);
    }
    return Optional.of(folder);
  }

  private static Stream<ModuleDescriptor.Provides> services(Path descriptor) {
    try (InputStream in = Files.newInputStream(descriptor)) {
      return ModuleDescriptor.read(in).provides().stream();
    } catch (IOException | InvalidModuleDescriptorException e) {
      DebugLog.failure("cannot read " + descriptor, e);
      return Stream.empty();
    }
  }
}
