package org.farkas.jvm.search;

import java.util.Optional;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.End;
import org.farkas.jvm.sequence.Sequence;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A test and its run. The sequence ends where the run ended.
 *
 * @param result null before the run
 */
@NullMarked
public record Candidate(Sequence sequence, Messages.@Nullable Result result) {
  /** The exception that its last step raises. */
  public Optional<Messages.Thrown> thrown() {
    return Optional.ofNullable(result)
        .filter(each -> each.end() == End.THREW)
        .map(Messages.Result::thrown);
  }

  public boolean crashes() {
    return result != null && result.end() == End.CRASHED;
  }

  /** Whether its run called a fake. */
  public boolean usesFakes() {
    return result != null && !result.fakeCalls().isEmpty();
  }
}
