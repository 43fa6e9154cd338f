package org.farkas.criteria;

import java.util.List;
import java.util.SortedSet;
import org.farkas.base.SourceSpan;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;

/** What is known of a target. */
public sealed interface Verdict {
  /** Whether it is open because of an unsupported construct. */
  default boolean unsupported() {
    return this instanceof Open open && open.kind() == OpenReason.Kind.UNSUPPORTED;
  }

  /**
   * Native runs of these tests satisfied it.
   *
   * @param tests candidate numbers, at least one
   */
  record Covered(SortedSet<Integer> tests) implements Verdict {}

  /**
   * No input within the assumptions satisfies it.
   *
   * @param certificate the id of the certificate that shows it
   */
  record Infeasible(String certificate, List<Assumption> assumptions) implements Verdict {
    public Infeasible {
      assumptions = List.copyOf(assumptions);
    }

    /** Whether it rests on an assumption that the user has accepted. */
    public boolean assumed() {
      return assumptions.stream().anyMatch(each -> each.kind() == Assumption.Kind.ACCEPTED);
    }
  }

  /**
   * Not decided.
   *
   * @param where the place that is to blame, or {@link SourceSpan#UNKNOWN}
   */
  record Open(OpenReason reason, SourceSpan where) implements Verdict {
    public OpenReason.Kind kind() {
      return reason.kind();
    }

    public String text() {
      return reason.text();
    }

    /** Kind, text and place: {@code bound: p points to at most 8 elements (pump.c:12:5)}. */
    public String summary() {
      return kind().label() + (text().isEmpty() ? "" : ": " + text()) + where.remark("");
    }

    /** Whether no search has found a more specific reason than a lack of time. */
    public boolean lacksCause() {
      return kind() == OpenReason.Kind.BUDGET || kind() == OpenReason.Kind.NOT_TRIED;
    }
  }
}
