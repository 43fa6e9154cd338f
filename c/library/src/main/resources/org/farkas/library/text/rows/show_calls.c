#define show_calls() SHOW_AS("calls", show_text(farkas_calls()))
