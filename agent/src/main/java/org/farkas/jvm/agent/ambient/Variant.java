package org.farkas.jvm.agent.ambient;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.NullMarked;

/**
 * What the clock, the defaults and the random sources give in one run.
 *
 * @param stepNanos how far the clock moves with each read
 * @param seed of the random draws, and of the order of {@code Set.of} and {@code Map.of}
 * @param chosenDraw the number of the one draw that is not pseudo-random; -1 for none
 * @param chosenBits the result of that draw
 */
@NullMarked
public record Variant(
    Instant start,
    long stepNanos,
    Locale locale,
    TimeZone zone,
    int seed,
    int chosenDraw,
    long chosenBits) {

  /** The last year in which the tests must pass. The search's far future lies after it. */
  private static final int LAST_YEAR = 2080;

  private static final int SWEPT_DAYS = 400;
  private static final long[] STEP_NANOS = {0, 1_000_000, 1_000, 20_000_000};

  /**
   * Years after the first, local time, locale and zone. The rows have all months, the first and
   * last value of each field, and locales with other digits, calendars and letter cases.
   */
  private static final List<String> ROWS =
      List.of(
          "0 01-01T00:00 en-US UTC",
          "2 02-28T12:00 tr-TR Europe/Istanbul",
          "1 03-09T02:30:15.250 ar-EG America/New_York",
          "1 04-13T06:07:08.009 fr-FR Europe/Berlin",
          "2 12-31T23:59:59.999 th-TH UTC",
          "3 05-15T09:59:30.500 ja-JP Pacific/Kiritimati",
          "4 06-21T13:15:45.120 en-GB Pacific/Pago_Pago",
          "6 07-04T17:45:01.700 es-ES Asia/Kathmandu",
          "9 08-10T20:20:20.020 zh-CN America/Los_Angeles",
          "14 09-23T22:05:55.333 sv-SE Australia/Lord_Howe",
          "25 10-17T10:40:10.810 de-CH America/Sao_Paulo",
          "1 11-30T15:33:05.060 pt-BR Europe/London",
          "2 12-25T08:01:00 ru-RU Asia/Tokyo",
          "99 12-31T23:59:59.999 it-IT Pacific/Kiritimati",
          "0 01-01T00:00 en Pacific/Pago_Pago");

  /** These rows move to the next Monday, Tuesday and so on. */
  private static final List<Integer> WEEK = List.of(2, 3, 5, 6, 7, 8, 9);

  private static final int LEAP_DAY = 1;

  /** The last year, by the native clock, which the patched JDK does not shift. */
  private static int firstYear() {
    return Instant.ofEpochMilli(System.currentTimeMillis()).atOffset(ZoneOffset.UTC).getYear() - 1;
  }

  /** Whether it has other letter cases, other digits, or the last year. */
  public boolean isFar() {
    return List.of("tr", "ar", "it").contains(locale.getLanguage());
  }

  /** A few variants that differ in everything, with the extremes. */
  public static List<Variant> extremes() {
    List<Variant> all = new ArrayList<>();
    for (int i = 0; i < ROWS.size(); i++) {
      String[] row = ROWS.get(i).split(" ", -1);
      int year = Math.min(LAST_YEAR, firstYear() + Integer.parseInt(row[0]));
      LocalDateTime time = LocalDateTime.parse(year + "-" + row[1]);
      if (i == LEAP_DAY) {
        time = time.withYear(year + 4 - year % 4).plusDays(1);
      } else if (WEEK.contains(i)) {
        time = time.with(TemporalAdjusters.nextOrSame(DayOfWeek.of(WEEK.indexOf(i) + 1)));
      }
      ZoneId zone = ZoneId.of(row[3]);
      all.add(
          new Variant(
              time.atZone(zone).toInstant(),
              STEP_NANOS[i % STEP_NANOS.length],
              Locale.forLanguageTag(row[2]),
              TimeZone.getTimeZone(zone),
              i,
              i < 8 ? i / 2 : -1,
              -(i % 2)));
    }
    return all;
  }

  /** Every day of a year, every hour, minute and second, every year, and each small draw. */
  public static List<Variant> sweep() {
    List<Variant> all = new ArrayList<>();
    TimeZone zone = TimeZone.getTimeZone(ZoneOffset.UTC);
    for (int i = 0; i <= SWEPT_DAYS + LAST_YEAR - firstYear(); i++) {
      LocalDateTime time =
          LocalDateTime.of(firstYear(), 1, 1, i % 24, i * 7 % 60, i * 11 % 60, i % 1000 * 1_000_000)
              .plusYears(i < SWEPT_DAYS ? 1 : i - SWEPT_DAYS)
              .plusDays(i < SWEPT_DAYS ? i : i * 6 % 365);
      all.add(
          new Variant(time.toInstant(ZoneOffset.UTC), 0, Locale.US, zone, ROWS.size() + i, 0, i));
    }
    return all;
  }
}
