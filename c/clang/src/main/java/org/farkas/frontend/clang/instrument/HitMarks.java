package org.farkas.frontend.clang.instrument;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.base.SourceSpan;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.SwitchInfo;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.EvaluationTree;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * Marks for a program that runs by itself, with threads, forks and crashes. Each row of a decision
 * and each label of a switch sets a flag, its <em>slot</em>, in an array that the run time maps to
 * a file. A compound decision sums up the index of its row in a local variable.
 */
@NullMarked
public final class HitMarks {
  /** A decision with more rows has no slots. */
  private static final int MAX_ROWS = 1 << 16;

  private static final int PAGE_BYTES = 4096;
  private static final int NO_SLOT = -1;

  private final DecisionModel model;
  private final int[] decisionSlots;
  private final int[] switchSlots;
  private final List<EvaluationTree> trees;
  private int slots;

  public HitMarks(DecisionModel model) {
    this.model = model;
    this.trees = model.decisions().stream().map(EvaluationTree::of).toList();
    this.decisionSlots = trees.stream().mapToInt(this::slotOf).toArray();
    this.switchSlots =
        model.switches().stream().mapToInt(each -> take(each.cases().size())).toArray();
  }

  /** The local variable would not survive a {@code longjmp} into its decision. */
  private int slotOf(EvaluationTree tree) {
    boolean reentered = tree.rowCount() > 2 && tree.decision().text().contains("setjmp");
    return tree.rowCount() > MAX_ROWS || reentered ? NO_SLOT : take((int) tree.rowCount());
  }

  private int take(int count) {
    slots += count;
    return slots - count;
  }

  /** The decisions that have no slots, and so earn no coverage. */
  public Stream<Decision> unmarked() {
    return model.decisions().stream().filter(each -> decisionSlots[each.id()] == NO_SLOT);
  }

  /** The slots of some decisions and switches. */
  public BitSet slotsOf(Set<Integer> decisions, Set<Integer> switches) {
    BitSet all = new BitSet();
    for (int id : decisions) {
      if (decisionSlots[id] != NO_SLOT) {
        all.set(decisionSlots[id], decisionSlots[id] + (int) trees.get(id).rowCount());
      }
    }
    for (int id : switches) {
      all.set(switchSlots[id], switchSlots[id] + model.switches().get(id).cases().size());
    }
    return all;
  }

  /** The slots of some rows and labels. Not for several threads. */
  public BitSet slotsOf(Observations shown) {
    BitSet all = new BitSet();
    shown.rows().stream()
        .map(DecisionRow::decision)
        .distinct()
        .filter(id -> decisionSlots[id] != NO_SLOT)
        .forEach(
            id ->
                IntStream.range(0, (int) trees.get(id).rowCount())
                    .filter(i -> shown.rows().contains(trees.get(id).row(i)))
                    .forEach(i -> all.set(decisionSlots[id] + i)));
    shown.selections().forEach(it -> all.set(switchSlots[it.switchId()] + it.caseIndex()));
    return all;
  }

  public int slots() {
    return slots;
  }

  /** The size of the array: whole pages, whose last byte is no slot. */
  public int sizeBytes() {
    return (slots / PAGE_BYTES + 1) * PAGE_BYTES;
  }

  /**
   * Instruments a text, whose flags will lie at an offset in the file.
   *
   * @param sites those of a {@link DecisionFinder}
   * @param calls empty unless calls are recorded
   */
  public String instrument(
      String text, List<Site> sites, Optional<CallMarks> calls, boolean cpp, long offsetBytes) {
    String declared =
        declarations(
            Resources.text(HitMarks.class, "hits.h")
                .replace("SIZE_BYTES", String.valueOf(sizeBytes()))
                .replace("SLOTS", String.valueOf(slots))
                .replace("OFFSET_BYTES", String.valueOf(offsetBytes)));
    List<Site> marked = sites.stream().flatMap(this::marked).toList();
    return calls
        .map(
            each ->
                Instrumenter.wrapped(text, each.with(marked), cpp, declared + each.declarations())
                    + each.definitions())
        .orElseGet(() -> Instrumenter.wrapped(text, marked, cpp, declared));
  }

  /** Instruments a text that will follow the {@link #stepDeclarations}. It gets no new lines. */
  public String instrumentSteps(String text, List<Site> sites, boolean cpp) {
    return Instrumenter.wrapped(text, sites.stream().flatMap(this::marked).toList(), cpp, "");
  }

  /** Lets each mark pass its slot, plus an offset, to {@code __farkas_step}. It sets no flag. */
  public String stepDeclarations(int firstSlot) {
    return declarations(
        Resources.text(HitMarks.class, "steps.h").replace("FIRST_SLOT", String.valueOf(firstSlot)));
  }

  private String declarations(String header) {
    StringBuilder declared = new StringBuilder(header);
    trees.forEach(tree -> conditions(tree, declared));
    model.switches().forEach(each -> labels(each, declared));
    return declared.toString();
  }

  private Stream<Site> marked(Site site) {
    return switch (site) {
      case Site.Operand _ -> Stream.empty();
      case Site.Decision(int id, int _, int _) when decisionSlots[id] == NO_SLOT -> Stream.empty();
      case Site.Decision(int id, int start, int end) -> Stream.of(markedDecision(id, start, end));
      default -> Stream.of(site);
    };
  }

  /**
   * The outcome has no variable. C++11 would need a constant one, whose initialiser the compiler
   * evaluates without the marks if an argument of a template decides it.
   */
  private Site markedDecision(int id, int start, int end) {
    String hit = "__farkas_now(__farkas_hit(%d + __farkas_row%d))".formatted(decisionSlots[id], id);
    return new Site.Text(
        start,
        end,
        "({ unsigned __farkas_row%d = 0; (".formatted(id),
        ") ? (%1$s, (__farkas_truth)1) : (%1$s, (__farkas_truth)0); })".formatted(hit));
  }

  /** Defines what {@code __farkas_condition} does for each value of each condition. */
  private void conditions(EvaluationTree tree, StringBuilder out) {
    Decision decision = tree.decision();
    int slot = decisionSlots[decision.id()];
    long[] increments = tree.increments();
    for (int i = 0; i < increments.length; i++) {
      String whenTrue = "1";
      String whenFalse = "0";
      if (increments.length == 1) {
        whenTrue = "(__farkas_hit(%d), 1)".formatted(slot);
        whenFalse = "(__farkas_hit(%d), 0)".formatted(slot + 1);
      } else if (slot != NO_SLOT) {
        whenFalse = "(__farkas_row%d += %d, 0)".formatted(decision.id(), increments[i]);
      }
      int condition = decision.conditions().get(i);
      out.append("#define __farkas_mark%d %s\n".formatted(2 * condition + 1, whenTrue));
      out.append("#define __farkas_mark%d %s\n".formatted(2 * condition, whenFalse));
    }
  }

  private void labels(SwitchInfo choice, StringBuilder out) {
    String type =
        (choice.signed() ? "" : "unsigned ")
            + (choice.widthBits() > Integer.SIZE ? "long long" : "__INT32_TYPE__");
    out.append(
        "static __inline__ int __farkas_labels%d(long long value) { switch ((%s)value) {\n"
            .formatted(choice.id(), type));
    for (int i = 0; i < choice.cases().size(); i++) {
      SwitchInfo.CaseLabel label = choice.cases().get(i);
      String head =
          label.isDefault()
              ? "default"
              : "case (%1$s)0x%2$xULL ... (%1$s)0x%3$xULL"
                  .formatted(type, label.low(), label.high());
      out.append("%s: __farkas_hit(%d); break;\n".formatted(head, switchSlots[choice.id()] + i));
    }
    out.append("} return 0; }\n");
  }

  /**
   * The lines of the decisions and switches that have a slot without a hit, by their other slots.
   */
  public Map<Integer, Integer> frontier(BitSet hits) {
    Map<Integer, Integer> lines = new HashMap<>();
    for (EvaluationTree tree : trees) {
      int slot = decisionSlots[tree.decision().id()];
      if (slot != NO_SLOT) {
        addFrontier(hits, slot, (int) tree.rowCount(), tree.decision().where(), lines);
      }
    }
    model
        .switches()
        .forEach(
            each ->
                addFrontier(
                    hits, switchSlots[each.id()], each.cases().size(), each.where(), lines));
    return lines;
  }

  private static void addFrontier(
      BitSet hits, int first, int count, SourceSpan where, Map<Integer, Integer> lines) {
    if (hits.nextClearBit(first) < first + count) {
      hits.get(first, first + count).stream().forEach(i -> lines.put(first + i, where.line()));
    }
  }

  /** What some slots stand for. Not for several threads. */
  public Observations read(BitSet hits) {
    Observations shown = new Observations(new LinkedHashSet<>(), new LinkedHashSet<>());
    for (EvaluationTree tree : trees) {
      int slot = decisionSlots[tree.decision().id()];
      if (slot != NO_SLOT) {
        hits.get(slot, slot + (int) tree.rowCount()).stream()
            .forEach(index -> shown.rows().add(tree.row(index)));
      }
    }
    for (SwitchInfo choice : model.switches()) {
      int slot = switchSlots[choice.id()];
      hits.get(slot, slot + choice.cases().size()).stream()
          .forEach(i -> shown.selections().add(new Observations.SwitchSelection(choice.id(), i)));
    }
    return shown;
  }
}
