package org.farkas.app;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.job.UnitSelection;
import org.farkas.model.DecisionModel;
import org.farkas.testcase.ShapeOptions;

/**
 * What single functions have of their own, and who says what of inputs.
 *
 * @param options of the functions that have others than the rest, by their names
 * @param claims to be checked against the inputs that there are, beside those of the command line
 * @param places of the functions' names in the configuration
 * @param variadic where the configuration gives the types of further arguments for all variadic
 *     functions; empty if it does not, or if the command line does
 */
public record FunctionSections(
    Map<String, GenerateOptions> options,
    List<Claim> claims,
    Map<String, SourceSpan> places,
    Optional<SourceSpan> variadic) {
  /** Nothing of their own. */
  public static final FunctionSections NONE =
      new FunctionSections(Map.of(), List.of(), Map.of(), Optional.empty());

  /**
   * What a configuration says of inputs at one place.
   *
   * @param function whose inputs they are; empty for those of any function of the file
   */
  public record Claim(Optional<String> function, ShapeOptions shapes, SourceSpan where) {}

  public GenerateOptions of(String function, GenerateOptions others) {
    return options.getOrDefault(function, others);
  }

  /** The same with the unique names of C++ functions in place of those that the user wrote. */
  public FunctionSections in(DecisionModel source) {
    return new FunctionSections(
        byUniqueName(source, options),
        claims.stream()
            .map(
                each ->
                    new Claim(
                        each.function().map(name -> UnitSelection.uniqueName(source, name)),
                        each.shapes(),
                        each.where()))
            .toList(),
        byUniqueName(source, places),
        variadic);
  }

  /** The same for any map whose keys are names of functions. */
  public static <T> Map<String, T> byUniqueName(DecisionModel source, Map<String, T> written) {
    Map<String, T> renamed = new HashMap<>();
    written.forEach((name, value) -> renamed.put(UnitSelection.uniqueName(source, name), value));
    return renamed;
  }
}
