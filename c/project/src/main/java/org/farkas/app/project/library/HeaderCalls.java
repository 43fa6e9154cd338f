package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.ProjectFiles;
import org.farkas.emit.syntax.Declarators;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.library.api.HeaderCode;
import org.farkas.library.api.SystemStubs;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.LibraryObject;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * The inline functions and function-like macros of public headers that tests call. They earn no
 * coverage themselves, but callers need them to make, use and release objects.
 *
 * @param functions the inline functions, and the macros as functions
 * @param macros for each macro, the functions of the library that it calls
 */
@NullMarked
record HeaderCalls(List<FunctionInfo> functions, Map<String, Set<String>> macros) {
  static final HeaderCalls NONE = new HeaderCalls(List.of(), Map.of());

  private static final String PROBE = "farkas_macro_";

  /** The result of such code depends on where the test stands, or on how it is spelled. */
  private static final Set<String> OF_CALLER = Set.of("__FILE__", "__LINE__", "__func__", "#");

  private static final int MAX_MACROS = 200;

  /** Takes the functions that the library defines. */
  static HeaderCalls of(
      PublicInterface exposed, Set<String> defined, List<String> flags, LibraryContext context)
      throws IOException {
    HeaderCode code =
        new HeaderCode(
            exposed.headers().stream()
                .map(it -> ProjectFiles.text(it, StandardCharsets.ISO_8859_1))
                .toList());
    List<FunctionInfo> declared = exposed.declared().functions();
    Set<String> undefined =
        declared.stream()
            .filter(it -> !it.fileLocal() && !defined.contains(it.name()))
            .map(FunctionInfo::spelling)
            .collect(Collectors.toSet());
    Set<String> own =
        declared.stream()
            .filter(it -> defined.contains(it.name()))
            .map(FunctionInfo::spelling)
            .collect(Collectors.toSet());
    Map<String, Set<String>> callees = new TreeMap<>();
    List<FunctionInfo> functions = new ArrayList<>();
    for (FunctionInfo each : declared) {
      Set<String> words = code.wordsOf(each.spelling());
      if (each.fileLocal()
          && each.defined()
          && isSelfContained(words, undefined)
          && (isMethod(each) || words.stream().anyMatch(own::contains))) {
        functions.add(each);
      }
    }
    SequencedMap<String, List<FunctionInfo.Parameter>> typed = code.typedMacros(declared);
    for (String name : List.copyOf(typed.keySet())) {
      Set<String> words = code.wordsOf(name);
      Set<String> called = new TreeSet<>(words);
      called.retainAll(own);
      if (called.isEmpty()
          || name.startsWith("_")
          || callees.size() == MAX_MACROS
          || !isSelfContained(words, undefined)) {
        typed.remove(name);
      } else {
        callees.put(name, called);
      }
    }
    functions.addAll(compiled(typed, exposed.preamble(it -> it, List.of()), flags, context));
    return new HeaderCalls(functions, callees);
  }

  /** The suite compiles this code without the aliases of the library's files. */
  private static boolean isSelfContained(Set<String> words, Set<String> undefined) {
    return words.stream()
        .noneMatch(
            it ->
                Externals.isAllocator(it)
                    || SystemStubs.of(it).isPresent()
                    || undefined.contains(it)
                    || OF_CALLER.contains(it));
  }

  private static boolean isMethod(FunctionInfo function) {
    return function.type().parameters().size() == 1
        && function.type().parameters().getFirst() instanceof CType.Pointer it
        && it.pointee() instanceof CType.Record;
  }

  /** The macros whose calls compile. One that is a statement has no result. */
  private static List<FunctionInfo> compiled(
      SequencedMap<String, List<FunctionInfo.Parameter>> macros,
      String preamble,
      List<String> flags,
      LibraryContext context)
      throws IOException {
    if (macros.isEmpty()) {
      return List.of();
    }
    List<Probe> probes =
        macros.entrySet().stream()
            .flatMap(it -> Probe.of(it.getKey(), it.getValue()).stream())
            .toList();
    Path file = context.newFolder().resolve("macros.c");
    String start = preamble + "#line 1 \"farkas_probe\"\n";
    Files.writeString(
        file,
        probes.stream()
            .map(it -> it.use() + it.declaration(true))
            .collect(Collectors.joining("", start, "")));
    Set<Integer> wrongLines =
        LibraryObject.errorsOf(file, flags, "-fsyntax-only", context.newFolder()).stream()
            .map(it -> it.places().getFirst())
            .filter(it -> it.file().equals("farkas_probe"))
            .map(CompilerError.Place::line)
            .collect(Collectors.toSet());
    Files.writeString(
        file,
        IntStream.range(0, probes.size())
            .filter(i -> !wrongLines.contains(2 * i + 1))
            .mapToObj(i -> probes.get(i).declaration(!wrongLines.contains(2 * i + 2)))
            .collect(Collectors.joining("", start, "")));
    return HeaderDeclarations.read(file, flags).functions().stream()
        .filter(it -> it.name().startsWith(PROBE))
        .map(
            it ->
                new FunctionInfo(
                    it.name().substring(PROBE.length()),
                    it.type(),
                    it.parameters(),
                    true,
                    true,
                    false,
                    false,
                    it.where()))
        .toList();
  }

  /** A call of a macro with values of its types, and the list of its parameters. */
  private record Probe(String name, String call, String parameters) {
    static Optional<Probe> of(String name, List<FunctionInfo.Parameter> parameters) {
      List<String> values = new ArrayList<>();
      List<String> declared = new ArrayList<>();
      for (FunctionInfo.Parameter each : parameters) {
        Declarators.declare(each.declaredType(), "*")
            .ifPresent(it -> values.add("(0, *(%s)0)".formatted(it)));
        Declarators.declare(each.declaredType(), each.name()).ifPresent(declared::add);
      }
      return Optional.of(
              new Probe(
                  name,
                  "%s(%s)".formatted(name, String.join(", ", values)),
                  declared.isEmpty() ? "void" : String.join(", ", declared)))
          .filter(_ -> values.size() == parameters.size());
    }

    String use() {
      return "void farkas_use_%s(void) { %s; }\n".formatted(name, call);
    }

    String declaration(boolean hasResult) {
      return "%s %s%s(%s);\n"
          .formatted(hasResult ? "__typeof__(" + call + ")" : "void", PROBE, name, parameters);
    }
  }
}
