/* Reads the request of EngineProtocol.java from standard input. */
#ifndef FARKAS_INPUT_H
#define FARKAS_INPUT_H

#include "base.h"
#include "json.h"
#include "scenario.h"

/* The search starts from what the tests and examples of the project contain. */
struct seeds {
  int count;
  int earlier_count; /* The first ones are the corpus of an earlier search. */
  int *starts; /* The steps of seed i lie between starts[i] and starts[i + 1]. */
  int step_count;
  struct step *steps;
  int word_count;
  int sample_count;
  text *words; /* These are parts of inputs. */
  text *samples; /* These are whole inputs. */
  int file_count;
  text *files; /* A test reads these from the project. The shorter ones come first. */
};

extern struct seeds seeds;

/* Fills the settings, the model of the library and the seeds. */
void read_input(void);

/* Each search has its own times. */
void read_settings(const struct json *json);

/* Reads the steps of a row. Their data lasts as long as that of temporary(). */
void read_scenario(struct scenario *scenario, const struct json *steps);

#endif
