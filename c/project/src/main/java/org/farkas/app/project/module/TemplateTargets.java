package org.farkas.app.project.module;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.Assumption;
import org.farkas.report.Report;
import org.farkas.report.SharedTarget;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Lists the targets of the templates that a module shares with others. */
@NullMarked
record TemplateTargets(OpenModule module, ModuleVerdicts verdicts) {
  /**
   * Those of one function; none if it is a unit itself, or not in a header.
   *
   * @param position among the functions of the module's report
   */
  List<SharedTarget> of(FunctionInfo function, int position, List<Report.Item> items) {
    Path file = module.layout.relative(Path.of(function.where().file()));
    if (file.equals(module.paths.file()) || !function.helper()) {
      return List.of();
    }
    String template = ModuleScope.key(file, function.where(), function.qualifiedName());
    String assumed =
        "the template has only the project's instances, and those tested with %s are "
            .formatted(module.paths.file());
    Map<String, Verdict.Infeasible> proofs = new HashMap<>();
    for (Target target : module.ledger(Set.of(function.name())).targets()) {
      verdicts.fromInstances(target, assumed).ifPresent(it -> proofs.put(module.key(target), it));
    }
    Map<String, Integer> occurrences = new HashMap<>();
    List<SharedTarget> shared = new ArrayList<>();
    for (Report.Item item : items) {
      // Keys and ids depend on the including file.
      String place =
          "%s %d:%d %s %s %s"
              .formatted(
                  template,
                  item.where().line(),
                  item.where().column(),
                  item.id().replaceFirst("\\d+", ""),
                  item.text(),
                  item.outcome());
      Optional<Verdict.Infeasible> proof =
          Optional.ofNullable(
                  proofs.get(function.name() + item.key().substring(item.key().lastIndexOf(':'))))
              .filter(_ -> !(item.verdict() instanceof Verdict.Covered));
      shared.add(
          new SharedTarget(
              template,
              place + " " + occurrences.merge(place, 1, Integer::sum),
              item.key(),
              position,
              item.criteria(),
              item.byExistingTests(),
              proof.stream()
                  .flatMap(each -> Stream.of(each.certificate().split(", ", -1)))
                  .map(each -> "../%s/%s".formatted(module.name, each))
                  .toList(),
              proof.stream()
                  .flatMap(each -> each.assumptions().stream())
                  .map(Assumption::toString)
                  .toList()));
    }
    return shared;
  }
}
