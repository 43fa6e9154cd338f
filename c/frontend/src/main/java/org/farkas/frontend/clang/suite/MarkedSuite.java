package org.farkas.frontend.clang.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.farkas.criteria.Label;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.instrument.HitMarks;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.SwitchInfo;
import org.jspecify.annotations.NullMarked;

/**
 * A copy of a suite whose source is instrumented with the steps of {@link HitMarks}. The source is
 * the text that the suite's own compiler has preprocessed, so it has that compiler's headers,
 * macros and {@code #if} branches. Slots and ids are those of a reference, so all compilers agree
 * on them.
 *
 * @param file the copy; it needs the folder of the suite to find its other includes
 * @param decisions the ids of those that have marks, like {@code switches}
 * @param slots those that a run can pass
 */
@NullMarked
public record MarkedSuite(Path file, Set<Integer> decisions, Set<Integer> switches, BitSet slots) {

  /**
   * Writes the copy; empty if no decision or switch of the reference is found.
   *
   * @param marks what the reference marks besides decisions
   * @param expanded the output of {@code cc -E -dD} for the suite, with one byte a char
   * @param folder an empty one
   */
  public static Optional<MarkedSuite> write(
      MeasuredSource reference, Set<Decision.Kind> marks, Path suite, String expanded, Path folder)
      throws IOException {
    SuiteIncludes includes = new SuiteIncludes(expanded, String.valueOf(suite.getFileName()));
    if (includes.predefined("__SIZEOF_INT__").isEmpty()) {
      throw new IOException("the preprocessed suite has no macro definitions");
    }
    Path plain =
        Files.writeString(
            folder.resolve("expanded.txt"), includes.withoutMacros(), StandardCharsets.ISO_8859_1);
    MeasuredSource.Model model = reference.model();
    Set<String> names =
        model.functions().stream().map(MeasuredSource.Definition::name).collect(Collectors.toSet());
    UnaryOperator<String> nameInReference =
        name -> !names.contains(name) && name.endsWith("_user_main") ? "main" : name;
    SiteMatch match = new SiteMatch(reference, new LineTable(expanded));
    for (MeasuredSource each :
        MeasuredSource.readExpanded(
            plain, flags(includes), marks, name -> names.contains(nameInReference.apply(name)))) {
      String name = nameInReference.apply(each.model().functions().getFirst().name());
      match.add(each, name, includes::contains);
    }
    if (match.sites.isEmpty()) {
      return Optional.empty();
    }
    List<SwitchInfo> switches =
        model.switches().stream()
            .map(each -> match.switches.getOrDefault(each.id(), each))
            .toList();
    HitMarks hits =
        new HitMarks(
            new MeasuredSource.Model(
                model.file(),
                model.functions(),
                model.decisions(),
                model.conditions(),
                switches,
                List.of()));
    String marked = hits.instrumentSteps(expanded, match.sites, /* cpp= */ false);
    Path file = includes.write(suite, marked, match.sites, hits.stepDeclarations(0), folder);
    hits.unmarked().map(Decision::id).forEach(match.decisions::remove);
    Set<Integer> switchIds = match.switches.keySet();
    return Optional.of(
        new MarkedSuite(
            file, match.decisions, switchIds, hits.slotsOf(match.decisions, switchIds)));
  }

  /** Lets clang compute the values of case labels as the other compiler does. */
  private static List<String> flags(SuiteIncludes includes) {
    // Not by the processor's macros, which the suite's flags may define for another one.
    String pointerBytes = includes.predefined("__SIZEOF_POINTER__").orElse("");
    boolean shortInt = includes.predefined("__SIZEOF_INT__").orElse("").equals("2");
    String target =
        shortInt ? "avr" : pointerBytes.equals("8") ? "x86_64-linux-gnu" : "armv7m-none-eabi";
    boolean c23 = includes.predefined("__STDC_VERSION__").orElse("").startsWith("202");
    return List.of(
        "--target=" + target,
        c23 ? "-std=gnu2x" : "-std=gnu17",
        includes.predefined("__CHAR_UNSIGNED__").isPresent() ? "-funsigned-char" : "-fsigned-char",
        "-D__flash=",
        "-D__memx=");
  }

  /** Whether a label is at a place that has marks. */
  public boolean shows(Label label, DecisionModel model) {
    return switch (label) {
      case Label.DecisionOutcome each -> decisions.contains(each.decision());
      case Label.Row each -> decisions.contains(each.row().decision());
      case Label.SwitchCase each -> switches.contains(each.switchId());
      case Label.ConditionOutcome each ->
          decisions.contains(model.conditions().get(each.condition()).decision());
    };
  }
}
