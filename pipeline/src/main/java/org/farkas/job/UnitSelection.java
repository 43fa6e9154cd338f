package org.farkas.job;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.model.DecisionModel;
import org.farkas.model.SourceFunction;

/** Finds the functions that the user means. */
public final class UnitSelection {
  private UnitSelection() {}

  /**
   * The names of the functions to generate tests for, in the order of the request.
   *
   * @param names empty for every function of the file
   */
  public static List<String> select(DecisionModel source, List<String> names) {
    List<String> own = ownFunctions(source);
    if (names.isEmpty()) {
      return own.stream().filter(name -> !source.function(name).orElseThrow().helper()).toList();
    }
    List<String> resolved =
        names.stream().flatMap(name -> units(source, resolved(source, name))).toList();
    for (String name : resolved) {
      Optional<? extends SourceFunction> function = source.function(name);
      if (function.isEmpty() || function.get().fromSystemHeader()) {
        throw DiagnosticException.user(
            "unknown-function",
            "%s has no function '%s'".formatted(source.file(), name),
            Suggestions.of(name, own));
      }
      if (!function.get().defined()) {
        throw DiagnosticException.user(
            "function-without-body",
            "'%s' is only declared in %s".formatted(name, source.file()),
            "give the file that defines it");
      }
    }
    return List.copyOf(new LinkedHashSet<>(resolved));
  }

  /** A template stands for its instances. */
  private static Stream<String> units(DecisionModel source, String name) {
    List<String> instances =
        source.functions().stream()
            .filter(each -> each.template().equals(Optional.of(name)) && !each.helper())
            .map(SourceFunction::name)
            .toList();
    return instances.isEmpty() ? Stream.of(name) : instances.stream();
  }

  /**
   * The unique name of the function with this qualified name or signature; else the text itself.
   */
  private static String resolved(DecisionModel source, String text) {
    List<? extends SourceFunction> matches = named(source, text);
    if (matches.size() > 1) {
      throw DiagnosticException.user(
          "unknown-function",
          "'%s' is overloaded in %s".formatted(text, source.file()),
          "give one of: "
              + String.join("; ", matches.stream().map(SourceFunction::signature).toList()));
    }
    return uniqueName(source, text);
  }

  /** Whether a text names a function with a body, or several. */
  public static boolean defines(DecisionModel source, String text) {
    return named(source, text).stream().anyMatch(f -> f.defined() && !f.fromSystemHeader());
  }

  /** The same without an error: the text itself if it names several functions. */
  public static String uniqueName(DecisionModel source, String text) {
    List<? extends SourceFunction> matches = named(source, text);
    return matches.size() == 1 ? matches.getFirst().name() : text;
  }

  private static List<? extends SourceFunction> named(DecisionModel source, String text) {
    String wanted = text.replace(" ", "");
    return source.function(text).isPresent()
        ? source.function(text).stream().toList()
        : source.functions().stream()
            .filter(
                f ->
                    f.qualifiedName().replace(" ", "").equals(wanted)
                        || f.signature().replace(" ", "").equals(wanted))
            .toList();
  }

  /** Functions with a body in the file itself, or anywhere but system headers if it has none. */
  public static List<String> ownFunctions(DecisionModel source) {
    List<? extends SourceFunction> defined =
        source.functions().stream().filter(f -> f.defined() && !f.fromSystemHeader()).toList();
    Path file = source.file().normalize();
    List<String> own =
        defined.stream()
            .filter(f -> Path.of(f.where().file()).normalize().equals(file))
            .map(SourceFunction::name)
            .toList();
    return own.isEmpty() ? defined.stream().map(SourceFunction::name).toList() : own;
  }
}
