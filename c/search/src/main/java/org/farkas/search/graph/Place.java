package org.farkas.search.graph;

import java.util.List;
import org.farkas.base.SourceSpan;
import org.farkas.cfg.regions.Activation;
import org.farkas.criteria.Target;
import org.farkas.ir.CodePoint;
import org.farkas.model.OpenReason;
import org.farkas.search.Blocker;

/** Where a run may stand. */
public sealed interface Place {
  /** In the code, before an instruction; at 0 the block's phis are evaluated. */
  record Code(Activation activation, int block, int instruction) implements Place {
    public CodePoint point() {
      return new CodePoint(activation.function().name(), block, instruction);
    }

    public List<CodePoint> stack() {
      return activation.stack(point());
    }

    @Override
    public String toString() {
      return activation.number() + "/" + point();
    }
  }

  /** A label is satisfied. */
  record Label(Target target) implements Place {
    @Override
    public String toString() {
      return "label " + target.id();
    }
  }

  /** A precondition returns, and not 0. */
  record Accepted() implements Place {}

  /** Ways are left: anything may follow. */
  record Left(List<CodePoint> stack, String why, SourceSpan where) implements Place {
    public Left {
      stack = List.copyOf(stack);
    }

    public Blocker blocker() {
      return new Blocker(
          stack, new OpenReason.Unsupported("refinement does not support " + why), where);
    }

    @Override
    public String toString() {
      return "left " + stack + " " + why;
    }
  }
}
