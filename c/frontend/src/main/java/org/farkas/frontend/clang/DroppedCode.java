package org.farkas.frontend.clang;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.ir.MarkCall;
import org.farkas.ir.Module;
import org.farkas.model.Decision;
import org.farkas.model.Evaluation;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;

/** What clang drops, since it sees at once that it never runs: {@code if (0) ...}. */
final class DroppedCode {
  private DroppedCode() {}

  /**
   * The same file, in which no pointer leads to functions without source that only dropped code
   * names: the program has none of them.
   *
   * @param module the whole program
   */
  static SourceModel settled(SourceModel model, Module module) {
    return withoutOmittedTargets(model, module)
        .withFunctions(
            model.functions().stream()
                .map(
                    function ->
                        !function.addressTaken()
                                || function.defined()
                                || module.functions().containsKey(function.name())
                            ? function
                            : function.withAddressTaken(false))
                .toList());
  }

  /**
   * The same file without targets in the code that the compiler has evaluated or discarded. A
   * function that was not compiled at all keeps its targets.
   */
  static SourceModel withoutOmittedTargets(SourceModel model, Module module) {
    if (module.isOutline()) {
      return model;
    }
    Set<MarkCall> marks =
        module.functions().values().stream()
            .flatMap(function -> function.blocks().stream())
            .flatMap(block -> block.instructions().stream())
            .flatMap(instruction -> MarkCall.of(instruction).stream())
            .collect(Collectors.toSet());
    Set<String> compiled = new HashSet<>();
    model.functions().stream()
        .collect(Collectors.groupingBy(each -> each.template().orElse(each.name())))
        .forEach(
            (name, all) -> {
              if (all.stream().anyMatch(FunctionInfo::callable)
                  && all.stream().allMatch(each -> each.callable() || each.name().equals(name))) {
                compiled.add(name);
              }
            });
    model.decisions().stream()
        .filter(each -> isMarked(each, marks))
        .forEach(each -> compiled.add(each.function()));
    BiPredicate<String, Evaluation> mayBeOmitted =
        (function, evaluation) -> evaluation != Evaluation.RUN_TIME && compiled.contains(function);
    return model.withMarks(
        model.decisions().stream()
            .map(
                each ->
                    mayBeOmitted.test(each.function(), each.evaluation()) && !isMarked(each, marks)
                        ? each.with(Evaluation.COMPILE_TIME)
                        : each)
            .toList(),
        model.conditions(),
        model.switches().stream()
            .map(
                each ->
                    mayBeOmitted.test(each.function(), each.evaluation())
                            && !marks.contains(new MarkCall(MarkCall.Kind.SWITCH, each.id()))
                        ? each.with(Evaluation.COMPILE_TIME)
                        : each)
            .toList());
  }

  private static boolean isMarked(Decision decision, Set<MarkCall> marks) {
    return decision.conditions().stream()
        .flatMap(id -> Stream.of(2 * id, 2 * id + 1))
        .anyMatch(number -> marks.contains(new MarkCall(MarkCall.Kind.CONDITION, number)));
  }
}
