package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.scope.ProjectUsage;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.CLexer;
import org.farkas.emit.syntax.Declarators;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.library.api.PlainTypes;
import org.farkas.library.text.SupportText;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * What the public headers of a library declare, or else its external functions.
 *
 * @param headers with absolute paths
 * @param prototypes of the functions that no header declares
 */
@NullMarked
record PublicInterface(
    List<Path> headers,
    HeaderDeclarations declared,
    List<FunctionInfo> functions,
    String prototypes) {
  private static final Pattern CONSTANT =
      Pattern.compile("(?m)^\\h*#\\h*define\\h+([A-Z]\\w*)\\h+[-(~\\dA-Z][-+~()<|\\w\\h]*+$");
  private static final Pattern FEATURE =
      Pattern.compile("(?m)^\\h*#\\h*define\\h+(_(?:GNU|DEFAULT)_SOURCE)\\h*$");
  private static final Pattern MACRO_WITH_PARAMETERS =
      Pattern.compile("(?m)^\\h*#\\h*define\\h+(\\w+)\\(");

  static PublicInterface of(List<LibraryFile> files, Set<String> installed, LibraryContext context)
      throws IOException {
    Set<String> defined =
        files.stream().flatMap(it -> it.symbols().defined().stream()).collect(Collectors.toSet());
    List<Path> all =
        files.stream()
            .flatMap(it -> it.headers().stream())
            .distinct()
            .filter(
                it ->
                    CLexer.words(code(it)).stream().anyMatch(defined::contains)
                        || installed.contains(String.valueOf(it.getFileName()))
                        || it.toString().contains("/include/"))
            .toList();
    // The include folder of a bundled library does not hold the project's interface.
    List<Path> own = all.stream().filter(it -> !context.sources().isBundled().test(it)).toList();
    List<Path> declaring =
        (own.isEmpty() ? all : own).stream().map(context.root()::relativize).toList();
    List<Path> named =
        declaring.stream()
            .filter(it -> installed.contains(String.valueOf(it.getFileName())))
            .toList();
    List<String> flags = files.getFirst().flags().original();
    for (List<Path> candidates : List.of(named, ProjectUsage.publicHeaders(declaring), declaring)) {
      List<Path> headers =
          compatible(
              candidates.stream().map(it -> context.root().resolve(it).normalize()).toList(),
              flags,
              context);
      Set<String> macros =
          files.stream()
              .flatMap(it -> it.headers().stream())
              .distinct()
              .flatMap(it -> CONSTANT.matcher(code(it)).results())
              .map(it -> it.group(1))
              .collect(Collectors.toCollection(LinkedHashSet::new));
      HeaderDeclarations declared =
          read(headers, HeaderDeclarations.askingFor(macros), flags, context);
      if (declared.functions().stream().anyMatch(it -> defined.contains(it.name()))) {
        return new PublicInterface(
            headers,
            declared,
            declared.functions().stream()
                .filter(
                    it ->
                        !it.fileLocal()
                            && defined.contains(it.name())
                            && !it.name().startsWith("_"))
                .toList(),
            "");
      }
    }
    return withoutHeaders(files, context);
  }

  private static String code(Path header) {
    return CLexer.masked(ProjectFiles.text(header, StandardCharsets.ISO_8859_1));
  }

  /** Leaves out the headers that do not compile after the others, such as a second copy. */
  private static List<Path> compatible(
      List<Path> headers, List<String> flags, LibraryContext context) throws IOException {
    Optional<String> error = read(headers, "", flags, context).error();
    if (error.isEmpty()) {
      return headers;
    }
    DebugLog.log("the public headers do not compile together: %s", error.get());
    List<Path> taken = new ArrayList<>();
    for (Path each : headers) {
      taken.add(each);
      if (read(taken, "", flags, context).error().isPresent()) {
        taken.removeLast();
      }
    }
    return taken;
  }

  private static HeaderDeclarations read(
      List<Path> headers, String end, List<String> flags, LibraryContext context)
      throws IOException {
    return HeaderDeclarations.read(
        Files.writeString(
            context.newFolder().resolve("headers.c"), includes(headers, it -> it) + end),
        flags);
  }

  private static String includes(List<Path> headers, UnaryOperator<Path> spelling) {
    return features(headers)
        + SupportText.STANDARD_HEADERS
        + "\n"
        + headers.stream()
            .map(spelling)
            .map("#include \"%s\"\n"::formatted)
            .collect(Collectors.joining());
  }

  /**
   * A header that asks the C library for more declarations must be heard before its first header.
   */
  private static String features(List<Path> headers) {
    return headers.stream()
        .flatMap(it -> FEATURE.matcher(code(it)).results())
        .map(it -> it.group(1))
        .distinct()
        .map("#ifndef %1$s\n#define %1$s\n#endif\n"::formatted)
        .collect(Collectors.joining());
  }

  private static PublicInterface withoutHeaders(List<LibraryFile> files, LibraryContext context)
      throws IOException {
    List<FunctionInfo> functions = new ArrayList<>();
    for (LibraryFile file : files) {
      for (FunctionInfo each :
          HeaderDeclarations.read(
                  context.root().resolve(file.source().file()), file.flags().original())
              .functions()) {
        PlainTypes.of(each.type(), true)
            .filter(_ -> file.symbols().strong().contains(each.name()))
            .ifPresent(
                type ->
                    functions.add(
                        new FunctionInfo(
                            each.name(),
                            type,
                            each.parameters(),
                            false,
                            true,
                            false,
                            false,
                            each.where())));
      }
    }
    HeaderDeclarations declared = read(List.of(), "", files.getFirst().flags().original(), context);
    functions.forEach(it -> declared.names().add(it.name()));
    String tags =
        functions.stream()
            .flatMap(it -> tags(it.type()))
            .distinct()
            .map(it -> it + ";\n")
            .collect(Collectors.joining());
    return new PublicInterface(List.of(), declared, functions, tags + prototypes(functions));
  }

  private static Stream<String> tags(CType type) {
    return switch (type) {
      case CType.Record it -> Stream.of(it.spelling());
      case CType.Pointer it -> tags(it.pointee());
      case CType.Function it -> it.parameters().stream().flatMap(PublicInterface::tags);
      default -> Stream.empty();
    };
  }

  private static String prototypes(List<FunctionInfo> functions) {
    return functions.stream()
        .flatMap(it -> Declarators.declare(it.type(), it.name()).stream())
        .map(it -> it + ";\n")
        .collect(Collectors.joining());
  }

  /** The start of a file that calls it. */
  String preamble(UnaryOperator<Path> spelling, List<FunctionInfo> fixtures) {
    return includes(headers, spelling) + undefinitions() + prototypes + prototypes(fixtures);
  }

  /** The same for an installed file, in which a line includes the standard headers. */
  String preamble(UnaryOperator<Path> spelling, String helpers) {
    return features(headers)
        + helpers
        + headers.stream()
            .map(spelling)
            .map("#include \"%s\"\n"::formatted)
            .collect(Collectors.joining())
        + undefinitions()
        + prototypes;
  }

  /** Removes the macros that hide functions of the same name, so that a test calls the function. */
  private String undefinitions() {
    Set<String> macros =
        headers.stream()
            .flatMap(it -> MACRO_WITH_PARAMETERS.matcher(code(it)).results())
            .map(it -> it.group(1))
            .collect(Collectors.toSet());
    return functions.stream()
        .map(FunctionInfo::spelling)
        .filter(macros::contains)
        .map("#undef %s\n"::formatted)
        .collect(Collectors.joining());
  }
}
