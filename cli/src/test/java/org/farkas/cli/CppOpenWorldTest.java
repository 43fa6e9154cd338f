package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Targets that only other parts of a C++ program can reach. */
class CppOpenWorldTest extends CppFixture {
  private static final String SOURCE =
      """
      inline bool never() { return false; } // a default with a plain constant would be stubbed
      struct Command {
        virtual int run() = 0;
        virtual bool undoable() const { return never(); }
        int priority() const { return undoable() ? 1 : 0; }
      };
      int hooked(Command &c) { return c.undoable() ? 1 : 0; }
      struct Last final { virtual int kind() const { return 0; } };
      int sealed(const Last &l) { return l.kind() == 5 ? 1 : 0; }
      void store(int);
      void rollback() noexcept;
      int guarded(int x) {
        struct Guard { bool done = false; ~Guard() { if (!done) rollback(); } } guard;
        store(x);
        guard.done = true;
        return 0;
      }
      struct Message { int type; };
      struct Ping : Message { int number; };
      int tagged(const Message &m) { return m.type == 1 && static_cast<const Ping &>(m).number == 7; }
      """;

  @ParameterizedTest
  @Sampled(every = 3)
  @ValueSource(strings = {"hooked", "guarded", "Command::priority"})
  void anOverrideOrAnExceptionMayReachATarget(String function) throws IOException {
    assertThat(notCoveredBy(function, SOURCE)).singleElement().asString().endsWith(" open");
  }

  @Test
  @InTier(Tier.ALL)
  void aFinalClassHasNoOverrides() throws IOException {
    assertThat(notCoveredBy("sealed", SOURCE)).singleElement().asString().endsWith(" infeasible");
    assertCertified();
  }

  @Test
  @InTier(Tier.ALL)
  void aReferenceThatIsCastDownMayBeToADerivedObject() throws IOException {
    assertThat(notCoveredBy("tagged", SOURCE)).isEmpty();
  }
}
