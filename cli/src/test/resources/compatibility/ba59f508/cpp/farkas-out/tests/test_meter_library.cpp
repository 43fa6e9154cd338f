/*
 * Tests of a library through its public interface, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder: make test_meter_library && ./test_meter_library
 */
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <initializer_list>
#include <new>
#include <sstream>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>

#include "../../meter.h"

#include <gtest/gtest.h>

#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
#pragma GCC diagnostic ignored "-Wunused-result"
#pragma GCC diagnostic ignored "-Wunused-variable"
#pragma GCC diagnostic ignored "-Wunused-but-set-variable"

TEST(Meter, constructor_gives_level_0_for_minus_1) {
    EXPECT_EQ(Meter(7).level(), 0);
  Meter meter(-1);
  EXPECT_EQ(meter.level(), 0);
}

TEST(Meter, constructor_gives_raise_true_for_minus_1) {
  Meter meter(-1);
  EXPECT_TRUE(meter.raise(0));
}

TEST(Meter, constructor_gives_raise_false_for_minus_1) {
  Meter meter(-1);
  EXPECT_FALSE(meter.raise(1));
}

TEST(Meter, raise_returns_true_for_4) {
  Meter meter(8);
  EXPECT_TRUE(meter.raise(4));
  EXPECT_EQ(meter.level(), 4);
}

TEST(Meter, raise_returns_false_for_16) {
  Meter meter(11);
  EXPECT_FALSE(meter.raise(16));
}

TEST(Meter, raise_returns_false_for_minus_1) {
  Meter meter(3);
  EXPECT_FALSE(meter.raise(-1));
}

TEST(Meter, raise_returns_true_for_145) {
  Meter meter(145);
  EXPECT_TRUE(meter.raise(145));
  EXPECT_FALSE(meter.raise(11));
}

TEST(Meter, level_returns_145_after_raise) {
  Meter meter(145);
  EXPECT_TRUE(meter.raise(145));
  EXPECT_EQ(meter.level(), 145);
}
