LINKAGE char farkas_log[240];

/* Returns the log, and starts a new one. */
inline std::string farkas_calls() {
  std::string calls = farkas_log;
  farkas_log[0] = 0;
  return calls;
}
