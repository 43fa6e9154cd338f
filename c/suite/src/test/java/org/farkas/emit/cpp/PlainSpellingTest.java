package org.farkas.emit.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class PlainSpellingTest {
  @Test
  void aGlobalNameKeepsItsColonsOnlyWhereAnotherNameCouldBeFound() {
    assertThat(
            PlainSpelling.of(
                "(void)::f(::geo::g(), ::scale(scale), ::swap(a), ::Run());",
                Set.of("scale", "geo")))
        .isEqualTo("(void)f(geo::g(), ::scale(scale), ::swap(a), ::Run());");
  }

  @Test
  void typesGetTheirUsualNames() {
    assertThat(
            PlainSpelling.of(
                "std::vector<std::basic_string<char>>::iterator"
                    + " std::chrono::duration<long, std::ratio<1, 1000>>"
                    + " std::chrono::duration<long, std::ratio<1, 7>>"
                    + " Eigen::Matrix<float, -1, 1> Eigen::Matrix<double, 2, 3>",
                Set.of()))
        .isEqualTo(
            "std::vector<std::string>::iterator std::chrono::milliseconds"
                + " std::chrono::duration<long, std::ratio<1, 7>>"
                + " Eigen::VectorXf Eigen::Matrix<double, 2, 3>");
  }

  @Test
  void literalsStayAsTheyAre() {
    assertThat(PlainSpelling.of("::f('\"', \"\\\" ::g std::basic_string<char>\", ::h)", Set.of()))
        .isEqualTo("f('\"', \"\\\" ::g std::basic_string<char>\", h)");
  }
}
