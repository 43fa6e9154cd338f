package org.farkas.app.diff.c;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.GeneratedFrom;
import org.farkas.base.ContentHash;
import org.farkas.cfg.UncertainFloats;
import org.farkas.frontend.clang.PlainBitcode;
import org.farkas.frontend.clang.SourceOutline;
import org.farkas.frontend.clang.bitcode.BitcodeReader;
import org.farkas.frontend.clang.bitcode.Definitions;
import org.farkas.ir.Definition;
import org.farkas.ir.Definition.Trait;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.proof.same.Version;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceFacts;
import org.farkas.source.language.FloatMode;
import org.jspecify.annotations.NullMarked;

/** One version of a source file, compiled without marks. */
@NullMarked
record FileCode(Input input, PlainBitcode bitcode, Map<String, Definition> definitions) {
  /**
   * How it is compiled. Paths start at the project's root.
   *
   * @param prefix of the symbols that only this file can name
   */
  record Input(String file, List<String> flags, String prefix) {}

  static FileCode of(Input input, Path root, Path scratch) {
    try {
      Path file = Path.of(input.file());
      PlainBitcode bitcode =
          PlainBitcode.forProofs(
              root.resolve(file), new GeneratedFrom(root).flags(input.flags()), scratch);
      return new FileCode(input, bitcode, Definitions.of(bitcode.bitcode(), input.prefix()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  FileCode withPrefix(String prefix) {
    return new FileCode(
        new Input(input.file(), input.flags(), prefix),
        bitcode,
        Definitions.of(bitcode.bitcode(), prefix));
  }

  /** Whether other files take a symbol from it. */
  boolean exports(String name) {
    Definition it = definitions.get(name);
    return it != null && !it.is(Trait.INTERNAL) && !it.is(Trait.INLINE);
  }

  List<String> exportedFunctions() {
    return definitions.entrySet().stream()
        .filter(it -> it.getValue().is(Trait.FUNCTION))
        .map(Map.Entry::getKey)
        .filter(this::exports)
        .toList();
  }

  /** The symbols with the code of a function; a template or constructor may have several. */
  List<String> symbols(FunctionInfo function) {
    String name = function.cpp().map(CppFunction::symbol).orElse(function.name());
    if (!name.isEmpty()) {
      return Stream.of(name, input.prefix() + name).filter(definitions::containsKey).toList();
    }
    return symbolsAt(Path.of(function.where().file()), function.where().line()).sorted().toList();
  }

  Stream<String> symbolsAt(Path file, int line) {
    return definitions.entrySet().stream()
        .filter(
            it ->
                it.getValue().where().line() == line
                    && file.endsWith(
                        String.valueOf(Path.of(it.getValue().where().file()).getFileName())))
        .map(Map.Entry::getKey);
  }

  /** Identifies its code. */
  String hash() {
    ContentHash hash = new ContentHash();
    new TreeMap<>(definitions)
        .forEach((name, it) -> hash.add(it.is(Trait.UNNAMED) ? "" : name + it.hash()));
    return hash.toString();
  }

  /** The definitions of some files together. The first one counts, unless it is weak. */
  static Map<String, Definition> joined(List<FileCode> files) {
    Map<String, Definition> all = new LinkedHashMap<>();
    files.forEach(
        file ->
            file.definitions.forEach(
                (name, it) ->
                    all.merge(
                        name, it, (first, later) -> first.is(Trait.REPLACEABLE) ? later : first)));
    return all;
  }

  /** By the symbol of a function, what its compiled code does not show. */
  Map<String, SourceFacts> facts(SourceOutline outline) {
    Map<String, SourceFacts> all = new HashMap<>();
    definitions.forEach(
        (name, it) -> {
          if (it.where().line() > 0) {
            all.put(name, outline.factsAt(it.where()));
          }
        });
    return all;
  }

  /** Reads the file again from the folder in which it was compiled. */
  SourceOutline outline(Path root) {
    try {
      return SourceOutline.of(root.resolve(input.file()), bitcode);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Links files, with their outlines in the same order. */
  static Version linked(List<FileCode> files, List<SourceOutline> outlines) {
    Map<String, SourceFacts> facts = new HashMap<>();
    Map<String, Definition> definitions = joined(files);
    SequencedMap<String, Function> functions = new LinkedHashMap<>();
    SequencedMap<String, Global> globals = new LinkedHashMap<>();
    int pointerBytes = 0;
    for (FileCode file : files) {
      Module part = BitcodeReader.alone(file.bitcode.bitcode(), file.input.prefix());
      Predicate<String> counts =
          name -> Objects.equals(definitions.get(name), file.definitions.get(name));
      part.functions().values().stream()
          .filter(it -> counts.test(it.name()))
          .forEach(it -> functions.putIfAbsent(it.name(), it));
      part.globals().values().stream()
          .filter(it -> counts.test(it.name()))
          .forEach(it -> globals.putIfAbsent(it.name(), it));
      file.facts(outlines.get(files.indexOf(file)))
          .forEach(
              (name, it) -> {
                if (counts.test(name)) {
                  facts.putIfAbsent(name, it);
                }
              });
      pointerBytes = part.pointerBytes();
    }
    FloatMode mode =
        files.stream()
            .map(it -> it.bitcode.build().floats())
            .max(Comparator.naturalOrder())
            .orElseThrow();
    return new Version(
        new Module(functions, globals, pointerBytes, true),
        definitions,
        facts,
        new UncertainFloats(functions.values(), mode));
  }
}
