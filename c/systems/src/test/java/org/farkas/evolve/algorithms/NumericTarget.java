package org.farkas.evolve.algorithms;

import static org.farkas.evolve.algorithms.NumericProblem.DOUBLE;
import static org.farkas.evolve.algorithms.NumericProblem.FLOAT;
import static org.farkas.evolve.algorithms.NumericProblem.INT;
import static org.farkas.evolve.algorithms.NumericProblem.LONG;
import static org.farkas.evolve.algorithms.NumericProblem.all;
import static org.farkas.evolve.algorithms.NumericProblem.equal;
import static org.farkas.evolve.algorithms.NumericProblem.less;
import static org.farkas.evolve.algorithms.NumericProblem.numeric;
import static org.farkas.evolve.algorithms.NumericProblem.same;

import java.util.Collections;
import java.util.List;
import org.farkas.evolve.fitness.Gene;

/** Targets that random inputs do not hit. */
enum NumericTarget {
  SQUARE_BAND,
  HEADING,
  NARROW_HEADING,
  THERMISTOR,
  RING,
  LOGARITHM_BAND,
  QUADRATIC_ROOT,
  BOTH_QUADRATIC_ROOTS,
  FLOAT_EQUALITY,
  TINY_AND_HUGE,
  ROSENBROCK,
  SPHERE_AND_PLANES,
  SUM_AND_PRODUCT,
  LINEAR_SYSTEM,
  EQUAL_CHAIN,
  EXTREME_LONGS,
  FEW_OF_MANY,
  KEYWORD,
  UNREACHED_BRANCHES;

  private static final double UNKNOWN = Double.POSITIVE_INFINITY;

  NumericProblem create() {
    return switch (this) {
      case SQUARE_BAND -> numeric(List.of(DOUBLE), x -> band(Math.pow(x[0], 2), 100, 150));
      case HEADING -> numeric(List.of(FLOAT, FLOAT), x -> heading(x, 0.2));
      case NARROW_HEADING -> numeric(List.of(DOUBLE, DOUBLE), x -> heading(x, 1e-6));
      case THERMISTOR ->
          numeric(
              List.of(Gene.integer(0, 0xffffffffL)),
              x -> {
                double kelvin = 1 / (1 / 298.15 + Math.log(x[0] / (4095 - x[0])) / 3950);
                return all(
                    less(0, x[0]), less(x[0], 4095), less(357.65, kelvin), less(kelvin, 358.65));
              });
      case RING ->
          numeric(
              List.of(DOUBLE, DOUBLE),
              x -> {
                double radius = Math.sqrt(Math.pow(x[0], 2) + Math.pow(x[1], 2));
                return all(less(99.9, radius), less(radius, 100.1), less(70, x[0]), less(70, x[1]));
              });
      case LOGARITHM_BAND -> numeric(List.of(DOUBLE), x -> band(Math.log(x[0]), 300, 300 + 1e-9));
      case QUADRATIC_ROOT ->
          numeric(
              List.of(DOUBLE, DOUBLE, DOUBLE),
              x -> all(less(0, Math.abs(x[0])), less(0, discriminant(x)), equal(root(x, 1), 2.5)));
      case BOTH_QUADRATIC_ROOTS ->
          numeric(
              List.of(DOUBLE, DOUBLE, DOUBLE),
              x -> all(less(0, discriminant(x)), equal(root(x, 1), 2.5), equal(root(x, -1), -7)));
      case FLOAT_EQUALITY ->
          numeric(
              List.of(FLOAT, FLOAT),
              x ->
                  all(less(3, x[1]), equal((float) x[0] * (float) x[0] + (float) x[1], 1234.567f)));
      case TINY_AND_HUGE ->
          numeric(
              List.of(DOUBLE, DOUBLE), x -> all(equal(x[0], 1.234e-200), equal(x[1], -5.678e250)));
      case ROSENBROCK ->
          numeric(
              List.of(DOUBLE, DOUBLE),
              x ->
                  all(less(100 * Math.pow(x[1] - x[0] * x[0], 2) + Math.pow(1.7 - x[0], 2), 1e-8)));
      case SPHERE_AND_PLANES ->
          numeric(
              List.of(DOUBLE, DOUBLE, DOUBLE),
              x ->
                  all(
                      less(Math.abs(Math.sqrt(x[0] * x[0] + x[1] * x[1] + x[2] * x[2]) - 50), 1e-3),
                      less(Math.abs(x[0] + x[1] + x[2] - 60), 1e-3),
                      less(Math.abs(x[0] - 2 * x[1] + 0.5 * x[2] - 7), 1e-3)));
      case SUM_AND_PRODUCT ->
          numeric(
              List.of(DOUBLE, DOUBLE),
              x -> all(equal(x[0] + x[1], 20.75), equal(x[0] * x[1], 56.875)));
      case LINEAR_SYSTEM ->
          numeric(
              List.of(INT, INT, INT),
              x ->
                  all(
                      equal(x[0] + x[1] + x[2], 600_006),
                      equal(x[0] - x[1] + 2 * x[2], 500_005),
                      equal(3 * x[0] + x[1] - x[2], 200_002)));
      case EQUAL_CHAIN ->
          new NumericProblem(
              List.of(LONG, LONG, LONG),
              x -> all(same(x[0], x[1]), same(x[1], x[2]), same(x[2], 0x1234_5678_9abc_def1L)));
      case EXTREME_LONGS ->
          new NumericProblem(
              List.of(LONG, LONG),
              x -> all(same(x[0], Long.MAX_VALUE - 12_345), same(x[1], Long.MIN_VALUE + 54_321)));
      case FEW_OF_MANY ->
          numeric(
              Collections.nCopies(300, INT),
              x -> all(equal(x[17], 123_456), equal(x[140] - x[299], 77), less(x[299], -2e9)));
      case KEYWORD ->
          numeric(
              Collections.nCopies(100, Gene.integer(-128, 127)),
              x -> {
                int i = 0;
                while (i < 8 && x[i] == "$GPRMC,1".charAt(i)) {
                  i++;
                }
                return all(i == 8 ? 0 : 256 * (7 - i) + equal(x[i], "$GPRMC,1".charAt(i)));
              });
      case UNREACHED_BRANCHES ->
          numeric(
              List.of(INT, DOUBLE),
              x -> all(equal(x[0], 4711), x[0] == 4711 ? less(0.999999, Math.sin(x[1])) : UNKNOWN));
    };
  }

  private static double[] band(double value, double from, double to) {
    return all(less(from, value), less(value, to));
  }

  private static double[] heading(double[] polar, double width) {
    double x = polar[1] * Math.cos(polar[0]);
    double y = polar[1] * Math.sin(polar[0]);
    return all(less(3, x), less(x, 3 + width), less(y, -4), less(-4 - width, y));
  }

  private static double discriminant(double[] x) {
    return x[1] * x[1] - 4 * x[0] * x[2];
  }

  private static double root(double[] x, int sign) {
    return (-x[1] + sign * Math.sqrt(discriminant(x))) / (2 * x[0]);
  }
}
