package org.farkas.criteria;

import java.util.Locale;
import org.farkas.trace.DecisionRow;

/** Says why a row was not seen; made by whoever knows what the strategy proved or gave up. */
@FunctionalInterface
public interface MissingRowExplanation {
  /** Nobody asked for rows beyond the criterion's labels. */
  MissingRowExplanation NOT_REQUIRED =
      _ -> new Cause(Kind.NOT_REQUIRED, "not required by the criterion, so not searched for");

  Cause explain(DecisionRow missing);

  /** Results store these names. */
  enum Kind {
    INFEASIBLE,
    OPEN,
    NOT_REQUIRED
  }

  /** Why a row is missing; the detail is for display. */
  record Cause(Kind kind, String detail) {
    public String text() {
      return kind == Kind.NOT_REQUIRED
          ? detail
          : kind.name().toLowerCase(Locale.ROOT) + ": " + detail;
    }
  }
}
