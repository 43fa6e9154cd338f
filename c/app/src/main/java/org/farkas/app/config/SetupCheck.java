package org.farkas.app.config;

import java.util.List;
import java.util.Optional;
import org.farkas.app.search.PreparedEntries;
import org.farkas.app.search.PreparedUnits;
import org.farkas.base.DiagnosticException;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.Preparations;
import org.farkas.source.language.Language.Trait;
import org.jspecify.annotations.NullMarked;

/** Checks that the tests of a function can call its setup function. */
@NullMarked
public final class SetupCheck {
  private SetupCheck() {}

  /** The first reason why the tests of one of these functions have no setup; empty if all do. */
  public static Optional<DiagnosticException> problem(
      SourceModel source, Preparations preparations, List<String> functions) {
    return functions.stream()
        .flatMap(
            unit ->
                preparations
                    .optionsOf(unit)
                    .map(Preparations.Options::setup)
                    .filter(
                        setup ->
                            !setup.isEmpty()
                                && PreparedUnits.of(unit, source).stream()
                                    .allMatch(each -> each.entry().setup().isEmpty()))
                    .map(setup -> why(source, setup, unit))
                    .stream())
        .findFirst();
  }

  private static DiagnosticException why(SourceModel source, String setup, String unit) {
    if (!source.language().has(Trait.PREPARED_CALLS)) {
      return refused("C++ files have no setup functions", "remove --setup");
    }
    Optional<FunctionInfo> function = source.function(setup);
    if (function.isEmpty()) {
      return refused(
          "%s does not declare '%s'".formatted(source.file().getFileName(), setup),
          "name a function that the file defines, or include the header that declares it");
    }
    if (setup.equals("main")) {
      return refused("'main' cannot be a setup function", "name the program's init function");
    }
    if (!PreparedEntries.hasBody(source, function.get())) {
      return refused(
          "'%s' has no body in %s or its linked files"
              .formatted(setup, source.file().getFileName()),
          "link the file that defines it, with --with FILE or --callees real");
    }
    return refused(
        "'%s' or '%s' has a type or linker name that a test cannot spell".formatted(setup, unit),
        "remove --setup for this function");
  }

  private static DiagnosticException refused(String message, String advice) {
    return DiagnosticException.user("bad-setup", "--setup: " + message, advice);
  }
}
