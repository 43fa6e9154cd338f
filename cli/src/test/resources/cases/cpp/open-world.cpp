// An override, an exception or a derived object may reach a target. A final class has no overrides.
// options: --budget 10s --function hooked --function guarded --function Command::priority
// options: --function sealed --function tagged
// then: certify

inline bool never() { return false; } // a default with a plain constant would be stubbed
struct Command {
  virtual int run() = 0;
  virtual bool undoable() const { return never(); }
  // open in Command_priority: undoable() true
  int priority() const { return undoable() ? 1 : 0; }
};
// open in hooked: c.undoable() true
int hooked(Command &c) { return c.undoable() ? 1 : 0; }
struct Last final { virtual int kind() const { return 0; } };
// infeasible in sealed: l.kind() == 5 true
int sealed(const Last &l) { return l.kind() == 5 ? 1 : 0; }
void store(int);
void rollback() noexcept;
// open in guarded: done false
int guarded(int x) {
  struct Guard { bool done = false; ~Guard() { if (!done) rollback(); } } guard;
  store(x);
  guard.done = true;
  return 0;
}
struct Message { int type; };
struct Ping : Message { int number; };
int tagged(const Message &m) { return m.type == 1 && static_cast<const Ping &>(m).number == 7; }
