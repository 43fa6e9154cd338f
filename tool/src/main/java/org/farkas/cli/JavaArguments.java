package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.app.jvm.JavaInput;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The options that name Java code. */
@NullMarked
final class JavaArguments {
  @Option(
      names = "--class",
      paramLabel = "NAME",
      description = "Java: the class to test, such as com.acme.Account.")
  Optional<String> className = Optional.empty();

  @Option(
      names = {"--class-path", "--classpath", "-cp"},
      paramLabel = "PATH[:PATH...]",
      description = "Java: jars and class folders of the code and its dependencies.")
  List<String> classPath = new ArrayList<>();

  /** The Java code that the command names; empty if it names C. */
  Optional<JavaInput> input(FileArguments file) {
    Optional<Path> path =
        file.file == null && className.isPresent() ? Optional.empty() : Optional.of(file.path());
    if (className.isEmpty() && !JavaInput.isJava(path.orElseThrow())) {
      if (!classPath.isEmpty() && Files.exists(path.orElseThrow())) {
        throw DiagnosticException.user(
            "bad-option",
            "--class-path is for Java, and %s holds no Java code".formatted(file.path()),
            "");
      }
      return Optional.empty();
    }
    return Optional.of(
        new JavaInput(
            path,
            className.map(
                name -> name.strip().replaceFirst("\\.(class|java)$", "").replace('/', '.')),
            JavaInput.parseClassPath(classPath)));
  }
}
