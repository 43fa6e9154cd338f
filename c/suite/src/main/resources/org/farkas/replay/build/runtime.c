/*
 * The replay run-time: linked to the instrumented unit and its harness, it turns them into a fork
 * server that runs one test per child process. Everything is one translation unit, compiled
 * freestanding, and talks to the kernel directly: whatever the unit defines (its own memcpy, fork,
 * write or read) never gets between the server and its work.
 *
 * Flow: the dynamic loader calls farkas_start (in .preinit_array) before any constructor of the
 * unit. The server stays in there. A child returns from it, contained, and goes on with the normal
 * start: the unit's constructors, then __wrap_main, which builds the inputs and calls the function
 * under test.
 */
#if defined(FARKAS_SEARCH) && defined(FARKAS_CPP)
#define FARKAS_RESTORE_OBJECTS
#pragma clang section bss = "farkas_bss" data = "farkas_data"
#endif

#include "kernel.h"

#include "shared.h"

#ifdef FARKAS_SEARCH
#include "distances.h"
#else
#include "trace.h"
#endif

#include "container.h"

#ifdef FARKAS_OBSERVE
#include "recording.h"
#else
#define farkas_parse_recording()
#define farkas_abandon_observer()
#define farkas_record_undefined(index)
#define farkas_record_freed_input(start)
#define farkas_track(start, size, written) (start)
#define farkas_track_moved(old, start, size) (start)
#define farkas_quarantines(start) 0
#endif

#include "child.h"

#include "library.h"
#ifdef FARKAS_SANITIZE
#include "interceptors.h"
#endif
#include "stubs.h"

#include "streams.h"

#include "server.h"
#include "scripts.h"
