package org.farkas.cli.searches;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/**
 * The C++ programs that Lapierre (1998) prints, written from their descriptions. As there, tests
 * start in {@code main}, and execution trees search for the unconstrained edges.
 */
@InTier(Tier.ALL)
class TaoExamplesTest extends CppFixture {
  /** Each target with its verdict. */
  private List<String> verdicts(String program) throws IOException {
    notCoveredBy(
        "main",
        program,
        "--scope=all",
        "--strategy=trees",
        "--criterion=unconstrained-edges",
        "--framework=plain");
    return result("main").get("items").valueStream().map(TaoExamplesTest::verdict).toList();
  }

  private static String verdict(JsonNode item) {
    return "%s %s %s"
        .formatted(
            item.get("text").asText(), item.get("outcome").asText(), item.get("verdict").asText());
  }

  /** The printed edges are (6,5), (6,7) and (13,14). No run that takes the first two ends. */
  @Test
  void program0HasThreeUnconstrainedEdges() throws IOException {
    assertThat(
            verdicts(
                """
                #include <iostream>
                class A {
                 public: int a;
                  void f() {
                    while (a < 10)
                      if (a < 5)
                        a++;
                  }
                };

                int main() {
                  A var;
                  std::cin >> var.a;
                  var.f();
                }
                """))
        .containsExactly("a < 5 true covered", "a < 5 false covered", "main entered covered");
    assertThat(notInSuite(result("main"))).containsExactly("a < 5 true", "a < 5 false");
  }

  @Test
  void program1CallsOnlyTheRedefinedMethod() throws IOException {
    assertThat(
            verdicts(
                """
                #include <stdio.h>
                class A {
                 public:
                  int a, b;
                  virtual void f();
                  void set(int);
                };
                class B : public A {
                 public:
                  void f();
                };

                int main() {
                  B var;
                  A *ptr;
                  ptr = &var;
                  ptr->set(5);
                  ptr->f();
                }

                void A::f() {
                  if (a > b)
                    b++;
                  else
                    a++;
                }

                void B::f() {
                  if (a > b)
                    a++;
                  else
                    b++;
                }

                void A::set(int i) {
                  scanf("%d", &a);
                  b = i;
                  f();
                }
                """))
        .containsExactly(
            "main entered covered",
            "a > b true open",
            "a > b false open",
            "a > b true covered",
            "a > b false covered",
            "set entered covered");
    assertThat(notInSuite(result("main"))).isEmpty();
    assertThat(suite("main")).contains("farkas_standard_input(\"");
  }

  /** Our copy of the thesis lacks the body of {@code f}, so this one branches on the sum. */
  @Test
  void program2StoresTheSumInAStaticMember() throws IOException {
    assertThat(
            verdicts(
                """
                #include <stdio.h>
                class A {
                 public:
                  int a, b;
                  static int glob;
                  void f();
                  void set();
                };
                class B : public A {
                 public:
                  void f();
                };
                int A::glob;
                A *ptr;
                int main() {
                  B var;
                  ptr = &var;
                  ptr->set();
                }

                void A::f() {
                  if (glob > 10)
                    b++;
                  else
                    a++;
                }

                void B::f() {
                  if (a > b)
                    a++;
                  else
                    b++;
                }

                void A::set() {
                  scanf("%d", &a);
                  scanf("%d", &b);
                  A::glob = a + b;
                  f();
                }
                """))
        .containsExactly(
            "main entered covered",
            "glob > 10 true covered",
            "glob > 10 false covered",
            "set entered covered");
    assertThat(notInSuite(result("main"))).isEmpty();
  }
}
