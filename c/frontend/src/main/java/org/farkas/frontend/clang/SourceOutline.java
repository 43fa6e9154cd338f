package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.BuildDependences;
import org.farkas.frontend.clang.ast.Readings;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.outline.CompilerFreedom;
import org.farkas.frontend.clang.outline.Declaration;
import org.farkas.frontend.clang.outline.DeclarationList;
import org.farkas.frontend.clang.outline.MacroList;
import org.farkas.frontend.clang.text.UserLines;
import org.farkas.source.BuildDependence;
import org.farkas.source.SourceFacts;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * What the compiled code of a file does not show.
 *
 * @param lines those that the preprocessor keeps
 */
@NullMarked
public record SourceOutline(
    List<Declaration> declarations,
    List<CompilerFreedom> functions,
    List<BuildDependence> dependences,
    UserLines lines) {
  /** Reads a file as it was compiled. */
  public static SourceOutline of(Path file, PlainBitcode compiled) throws IOException {
    ClangTools tools = ClangTools.unpacked();
    Language language = Language.of(file);
    ClangDriver driver =
        ClangFrontEnd.driver(language, tools.clang(), compiled.bitcode().resolveSibling(""));
    String preprocessed = driver.directives(tools.clang(), file, compiled.flags()).output();
    UserLines lines = UserLines.of(preprocessed);
    List<String> arguments =
        new ArrayList<>(List.of("-resource-dir", tools.resourceDirectory().toString()));
    arguments.addAll(compiled.flags());
    arguments.addAll(List.of("-w", "-x", driver.language()));
    DeclarationList list;
    List<BuildDependence> dependences = new ArrayList<>();
    list =
        Readings.run(
            () -> {
              try (TranslationUnit unit = TranslationUnit.parse(file, arguments)) {
                dependences.addAll(BuildDependences.in(unit, preprocessed, compiled.build()));
                return new DeclarationList(
                    unit, language == Language.CPP, compiled.build().effectiveTypes());
              }
            });
    return new SourceOutline(
        Stream.concat(list.all.stream(), MacroList.of(lines, compiled.flags()).stream()).toList(),
        list.functions,
        dependences,
        lines);
  }

  /** The facts of the function that starts at a place. */
  public SourceFacts factsAt(SourceSpan place) {
    return new SourceFacts(
        dependences.stream()
            .filter(it -> it.includes(place))
            .map(BuildDependence::cause)
            .findFirst(),
        functions.stream()
            .filter(it -> it.line() == place.line() && it.file().endsWith(place.fileName()))
            .flatMap(it -> it.contracts().stream())
            .toList());
  }
}
