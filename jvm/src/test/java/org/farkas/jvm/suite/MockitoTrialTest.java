package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.trial.Suite;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The trial runs the project's own Mockito inside the container. */
@InTier(Tier.GATE)
class MockitoTrialTest extends SuiteFixture {
  @ParameterizedTest
  @Sampled(every = 3)
  @CsvSource({"mockito5, final", "mockito5, ''", "mockito4, ''"})
  void mocksAnswerAndAreVerified(String mockito, String modifier) throws Exception {
    unit(
        """
        public class Unit {
          interface Mail { void send(String text); }
          static %s class Store { int count(String name) { return 0; } }
          private Store store;
          private Mail mail;
          void check(String name) { if (store.count(name) > 3) mail.send(name); }
        }
        """
            .formatted(modifier),
        mockito);

    Suite suite =
        tried(
            """
            import static org.mockito.Mockito.*;
            import org.junit.jupiter.api.*;
            import org.mockito.*;
            class UnitTest {
              @Mock Unit.Store store;
              @Mock Unit.Mail mail;
              @InjectMocks Unit unit;
              @BeforeEach void setUp() { MockitoAnnotations.openMocks(this); }
              @Test void sends() {
                when(store.count("a")).thenReturn(4);
                unit.check("a");
                verify(mail).send("a");
              }
              @Test void wrong() { unit.check("a"); verify(mail).send("a"); }
            }
            """,
            TestPlatform.of(classPath));

    assertThat(failed(suite)).as(failures(suite)).containsExactly("wrong");
    assertThat(covered(suite)).isEqualTo(1);
  }
}
