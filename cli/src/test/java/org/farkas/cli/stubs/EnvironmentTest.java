package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/**
 * What comes from outside the program is an input: from the C file to the emitted suite, which must
 * compile and pass.
 */
class EnvironmentTest extends CommandLineFixture {
  EnvironmentTest() {
    super(300_000);
  }

  @Test
  @InTier(Tier.ALL)
  void standardInputIsAnInputThatTestsRead() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <ctype.h>
                #include <stdio.h>
                #include <string.h>
                #include <unistd.h>
                int words(void) {
                  int words = 0, inside = 0, c;
                  while ((c = getchar()) != EOF && c != '\\n') {
                    if (isspace(c)) {
                      inside = 0;
                    } else if (!inside) {
                      inside = 1;
                      words++;
                    }
                  }
                  return words > 2 ? -1 : words;
                }
                int calculate(void) {
                  char line[32];
                  int left, right;
                  char op;
                  if (fgets(line, sizeof line, stdin) == NULL) return -1;
                  if (sscanf(line, "%d %c %d", &left, &op, &right) != 3) return -2;
                  if (op == '/' && right == 0) return -3;
                  return op == '+' ? left + right : -4;
                }
                int password(void) {
                  char word[8];
                  if (scanf("%7s", word) != 1) return 0;
                  if (strcmp(word, "sesame") == 0) return 1;
                  return 0;
                }
                int ping(void) {
                  char word[4];
                  return read(0, word, sizeof word) == 4 && memcmp(word, "PING", 4) == 0;
                }
                """))
        .isEmpty();
    assertThat(testsOf("password")).contains("farkas_standard_input(\"sesame\");");
    assertThat(testsOf("words")).contains("farkas_standard_input(\"");
  }

  @Test
  @InTier(Tier.ALL)
  void streamsBesideStandardInputAreInputsAndDescriptorsStubs() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <stdio.h>
                #include <string.h>
                #include <unistd.h>
                int parse(FILE *f) {
                  char line[8];
                  if (!fgets(line, sizeof line, f)) return 0;
                  return line[0] == '#' ? 1 : 2;
                }
                int both(FILE *f) {
                  int a = 0, b = 0;
                  if (fscanf(stdin, "%d", &a) != 1 || a != 5) return -1;
                  if (getc(stdin) != '!') return -2;
                  if (getc(f) == 'z') return 1;
                  return fscanf(f, "%d", &b) == 2 ? 3 : 4;
                }
                int descriptor(int fd) {
                  char word[4];
                  ssize_t n = read(fd, word, sizeof word);
                  if (n < 0) return -1;
                  return n == 4 && memcmp(word, "PING", 4) == 0;
                }
                """))
        .containsExactly("both: fscanf(f, \"%d\", &b) == 2 true open");
    assertThat(testsOf("parse")).doesNotContain("farkas_standard_input");
    assertThat(testsOf("both")).contains("farkas_standard_input(\"5!\");");
  }

  @Test
  void mainMayHaveStaticLocals() throws IOException {
    assertThat(
            notCoveredIn(
                """
                static int *last;
                int main(int argc, char **argv) {
                  static int calls;
                  static char first;
                  last = &calls;
                  if (argc > 2) {
                    first = argv[1][0];
                    *last += 2;
                  }
                  if (first == 'x') calls++;
                  return calls;
                }
                """))
        .as(said())
        .isEmpty();
    assertThat(farkas("replay", functionFolder("main").toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void mainGetsWhatTheStartOfAProgramGivesIt() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <stdlib.h>
                #include <string.h>
                int main(int argc, char **argv) {
                  int verbose = 0, i;
                  if (argc < 0) return 9;
                  if (argc > 6) return 8;
                  if (argv[argc] != NULL) return 7;
                  for (i = 1; i < argc && strcmp(argv[i], "-v") == 0; i++) verbose++;
                  if (i == argc) return 2;
                  if (argv[i][0] == '-' || verbose > 1) return 1;
                  return 0;
                }
                """,
                "--criterion",
                "branch"))
        .containsExactly("main: argc < 0 true infeasible", "main: argv[argc] != NULL true open");
    assertThat(suite("main")).contains("main(7, argv);", "= \"-v\";");
    assertThat(
            notCoveredIn(
                """
                int main(int argc, char **argv) {
                  if (argc == 0) return argv[1] != 0;
                  return 0;
                }
                """,
                "--criterion",
                "branch"))
        .isEmpty();
    assertThat(result("main").get("findings").findValuesAsText("kind"))
        .as("argv[1] is read if argc is 0")
        .containsExactly("access outside the object");
  }

  @Test
  void anEnvironmentVariableHasOneValueInATest() throws IOException {
    assertThat(
            notCoveredIn(
                """
                #include <stdlib.h>
                #include <string.h>
                int colour(void) {
                  const char *term = getenv("TERM");
                  if (getenv("NO_COLOR") != NULL) return 0;
                  if (term == NULL) return 1;
                  if (strcmp(term, "dumb") == 0) return 2;
                  if (getenv("TERM") == NULL) return 3;
                  if (strlen(term) > 12) return 4;
                  return 5;
                }
                int any(const char *name) {
                  char *value = name ? getenv(name) : NULL;
                  if (value && value[0] == 'y') return 1;
                  return 0;
                }
                """))
        .containsExactly("colour: getenv(\"TERM\") == NULL true open");
    assertThat(suite("colour")).contains("farkas_environment(\"TERM\", NULL);", "\"dumb\";");
  }
}
