package org.farkas.rows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** For each operation, a few short lists of steps that end with a call of it. */
@NullMarked
final class Templates {
  private static final int PER_OPERATION = 4;

  private final List<Signature> signatures;
  private final SortedMap<Integer, List<List<Step>>> byOperation = new TreeMap<>();

  /** Takes lists that the search has found, the cheapest ones first. */
  Templates(List<Signature> signatures, List<List<Step>> found) {
    this.signatures = signatures;
    Set<List<Integer>> forms = new HashSet<>();
    for (List<Step> steps : found) {
      List<Step> calls = Steps.calls(steps);
      for (Step each : calls) {
        Signature signature = signatures.get(each.operation());
        if (signature.use() == Signature.Use.FAILED_ALLOCATION) {
          break;
        }
        List<List<Step>> known =
            byOperation.computeIfAbsent(each.operation(), _ -> new ArrayList<>());
        List<Step> start = calls.subList(0, each.id() + 1);
        if (known.size() < PER_OPERATION && !hasNullObject(each) && forms.add(formOf(start))) {
          known.add(start);
        }
      }
    }
    byOperation.keySet().removeIf(it -> signatures.get(it).use() != Signature.Use.CALL);
  }

  private boolean hasNullObject(Step step) {
    return !step.arguments().isEmpty()
        && step.arguments().getFirst().mode() == Argument.Mode.NULL_VALUE;
  }

  /** The operations of some steps, and how their last one gets its arguments. */
  private static List<Integer> formOf(List<Step> steps) {
    return Stream.concat(
            steps.stream().map(Step::operation),
            steps.getLast().arguments().stream().map(it -> it.mode().name().hashCode()))
        .toList();
  }

  List<List<Step>> all() {
    return byOperation.values().stream().flatMap(List::stream).toList();
  }

  int typeOf(List<Step> steps, Place place) {
    return signatures.get(steps.get(place.step()).operation()).typeOf(place.part());
  }

  /** The objects that some steps make, in their order. */
  List<Place> objectsOf(List<Step> steps) {
    return Steps.calls(steps).stream()
        .flatMap(it -> signatures.get(it.operation()).madeBy(it).stream())
        .toList();
  }

  /**
   * Makes some calls of another list on the objects of one. For each type, the first object that
   * the calls take is replaced. Their other objects bring their makers along.
   *
   * @param from the index of the first of these calls; they go on to the end
   * @return empty if the calls take none of the objects
   */
  Optional<List<Step>> transplant(
      List<Step> host, List<Place> objects, List<Step> donor, int from) {
    Map<Place, Place> given = new HashMap<>();
    List<Step> calls = donor.subList(from, donor.size());
    for (Place source : calls.stream().flatMap(Step::sources).toList()) {
      objects.reversed().stream()
          .filter(it -> source.step() < from && typeOf(host, it) == typeOf(donor, source))
          .filter(it -> !given.containsValue(it))
          .findFirst()
          .ifPresent(it -> given.putIfAbsent(source, it));
    }
    List<Step> needed =
        calls.stream()
            .flatMap(it -> Steps.withMakers(donor, it.id(), given::containsKey).stream())
            .distinct()
            .sorted(Comparator.comparingInt(Step::id))
            .toList();
    return given.isEmpty() ? Optional.empty() : Optional.of(Steps.appended(host, needed, given));
  }

  /**
   * Gives the steps from an index on ordinary values that differ from each other.
   *
   * @param round another one gives other values, and the first three are in no order
   * @param scale a factor for numbers
   */
  List<Step> withOrdinaryValues(List<Step> steps, int from, int round, int scale) {
    List<Step> all = new ArrayList<>(steps);
    int count = 0;
    for (Step step : Steps.calls(steps).subList(from, Steps.calls(steps).size())) {
      Step changed = step.repeated(1);
      for (int i = 0; i < step.arguments().size(); i++) {
        Signature.Parameter parameter = signatures.get(step.operation()).parameters().get(i);
        Argument given = step.arguments().get(i);
        long number = (round < 2 ? 2 - round : round + 1) + 3L * count;
        if (parameter.isNumber(given) && parameter.domain() == Signature.Domain.OPEN) {
          long value = number * (given.mode() == Argument.Mode.ITEM ? 1 : scale);
          if (scale > 0 || given.mode() == Argument.Mode.ITEM) {
            changed =
                changed.with(i, Argument.of(given.mode(), parameter.allows(value) ? value : 1));
            count++;
          }
        } else if (parameter.isNumber(given) && parameter.domain() == Signature.Domain.FLAGS) {
          changed = changed.with(i, given.withValue(0));
        } else if (parameter.kind() == Signature.Kind.REAL && scale > 0 && !given.isMade()) {
          changed = changed.with(i, given.withValue(Double.doubleToLongBits(number * 1.5)));
          count++;
        } else if (parameter.isData(given) && parameter.kind() == Signature.Kind.ITEM) {
          changed = changed.with(i, Argument.of(Argument.Mode.ITEM, number));
          count++;
        } else if (parameter.kind() == Signature.Kind.DATA
            && given.mode() == Argument.Mode.VALUE
            && !parameter.isData(given)) {
          changed = changed.with(i, given.withValue(RowCosts.USUAL_BUFFER));
        } else if (parameter.isData(given) && parameter.constant()) {
          List<String> words = Vocabulary.PLAIN_WORDS;
          changed =
              changed.with(
                  i, given.withData(words.get((round + 3 * count) % words.size())).withValue(0));
        }
      }
      all.set(step.id(), changed);
    }
    return all;
  }
}
