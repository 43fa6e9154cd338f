package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** By default, tests run the real constructors and accessors of value classes. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class CppValueClassesTest extends ProjectFixture {
  private static final String SUITE = "farkas-out/tests/test_price.cpp";

  @BeforeEach
  void sources() throws IOException {
    file(
        "model/ticket.h",
        """
        #pragma once
        class Ticket {
         public:
          explicit Ticket(int age);
          void stamp();
          int age() const;
          bool used() const;
         private:
          int age_;
          bool used_ = false;
        };
        """);
    file(
        "model/ticket.cpp",
        """
        #include "ticket.h"
        #include <cassert>
        static const int limit = 99;
        Ticket::Ticket(int age) : age_(age > limit ? limit : age) {}
        void Ticket::stamp() { used_ = true; }
        int Ticket::age() const { assert(age_ <= limit); return age_; }
        bool Ticket::used() const { return used_; }
        """);
    file(
        "shop/price.cpp",
        """
        #include "../model/ticket.h"
        static const int limit = 66;
        int price(const Ticket &ticket) {
          if (ticket.used()) return 0;
          return ticket.age() == limit ? 9 : 14;
        }
        int ancient(int age) { return Ticket(age).age() > 99 ? 1 : 0; }
        """);
  }

  private void generatePrice(String... options) {
    assertThat(
            run(
                Stream.concat(
                        Stream.of(options),
                        Stream.of("--include=shop/*", "--strengthen=off", "--framework=plain"))
                    .toArray(String[]::new)))
        .as(said())
        .isZero();
  }

  @Test
  void theSuiteRunsTheRealClassAndIsStillOneFile() throws Exception {
    generatePrice();
    assertThat(text(SUITE))
        .contains("Ticket ticket(66);", "ticket.stamp();")
        .doesNotContain("_stub");
    assertThat(project().at("/targets/infeasible").asInt()).isOne();

    moveCheckout();
    assertThat(shell("c++ " + SUITE + " && ./a.out")).isZero();
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    edit("model/ticket.cpp", "99", "100");
    assertThat(farkas("certify", output().toString())).isNotZero();
  }

  @Test
  void theConfigurationCanAskForStubs() throws IOException {
    file("farkas.yaml", "callees: stub\n");
    generatePrice();
    assertThat(text(SUITE)).contains("Ticket_age_stub").doesNotContain("ticket.cpp");
  }

  @Test
  void filesThatDoNotCompileTogetherGetStubs() throws IOException {
    edit("model/ticket.h", "#pragma once", "");
    generatePrice();
    assertThat(said()).contains("value classes stay stubs", "redefinition");
    assertThat(text(SUITE)).contains("Ticket_age_stub");
  }
}
