package org.farkas.rows;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Makes many lists of steps simpler at once, each while a condition of its own holds. */
@NullMarked
public final class Shrinker {
  /** A smaller batch would spend most of its time on starting. */
  private static final int BATCH = 400;

  private static final int LEAST_TRIES = 3;
  private static final int MOST_TRIES = 24;
  private static final int PASSES = 2;

  private final RowCosts costs;
  private final Simplifications simplifications;

  /**
   * A form of one of the lists.
   *
   * @param index that of the list
   */
  public record Attempt(int index, List<Step> steps) {}

  private final class Item {
    final int index;
    List<Step> steps;
    List<Supplier<List<Step>>> forms = List.of();
    int next;
    int passes;
    boolean hasChanged = true;

    Item(int index, List<Step> steps) {
      this.index = index;
      this.steps = steps;
    }

    /** The next forms to try, by their positions. A second pass follows one that has succeeded. */
    SequencedMap<Integer, List<Step>> take(int count) {
      SequencedMap<Integer, List<Step>> taken = new LinkedHashMap<>();
      int cost = costs.of(steps) + (simplifications.least() ? 1 : 0);
      while (taken.size() < count) {
        if (next < forms.size()) {
          List<Step> form = forms.get(next++).get();
          if (!Steps.calls(form).isEmpty() && !form.equals(steps) && isSimpler(form, cost)) {
            taken.put(next - 1, form);
          }
        } else if (taken.isEmpty() && hasChanged && passes++ < PASSES) {
          adopt(0, steps);
          hasChanged = false;
        } else {
          break;
        }
      }
      return taken;
    }

    private boolean isSimpler(List<Step> form, int cost) {
      return costs.of(form) < cost
          || repetitions(form) < repetitions(steps)
          || simplifications.least();
    }

    void adopt(int position, List<Step> form) {
      steps = form;
      forms = simplifications.of(form);
      next = position;
      hasChanged = true;
    }
  }

  /** With {@code least}, texts become as short as possible. Otherwise they approach a sample. */
  public Shrinker(RowCosts costs, boolean least) {
    this.costs = costs;
    this.simplifications = new Simplifications(costs, least);
  }

  private static int repetitions(List<Step> steps) {
    return steps.stream().mapToInt(Step::times).sum();
  }

  /**
   * Returns the simplest form of each list that it has found.
   *
   * @param judge tells for each attempt whether its condition holds
   */
  public List<List<Step>> shrink(
      List<List<Step>> all, Function<List<Attempt>, List<Boolean>> judge, BooleanSupplier hasTime) {
    List<Item> items =
        IntStream.range(0, all.size()).mapToObj(i -> new Item(i, all.get(i))).toList();
    List<Item> open = new ArrayList<>(items);
    while (!open.isEmpty() && hasTime.getAsBoolean()) {
      int count = Math.clamp(BATCH / open.size(), LEAST_TRIES, MOST_TRIES);
      List<Attempt> attempts = new ArrayList<>();
      List<Integer> positions = new ArrayList<>();
      for (Item each : List.copyOf(open)) {
        SequencedMap<Integer, List<Step>> forms = each.take(count);
        forms.values().forEach(it -> attempts.add(new Attempt(each.index, it)));
        positions.addAll(forms.keySet());
        if (forms.isEmpty()) {
          open.remove(each);
        }
      }
      List<Boolean> verdicts = attempts.isEmpty() ? List.of() : judge.apply(attempts);
      BitSet changed = new BitSet();
      for (int i = 0; i < attempts.size(); i++) {
        Attempt each = attempts.get(i);
        if (verdicts.get(i) && !changed.get(each.index)) {
          changed.set(each.index);
          items.get(each.index).adopt(positions.get(i), each.steps);
        }
      }
    }
    return items.stream().map(it -> it.steps).toList();
  }
}
