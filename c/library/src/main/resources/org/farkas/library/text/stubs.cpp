/* The stubs act while a row runs, so the test framework reaches the real system. */
static bool farkas_stubs_act;

struct farkas_stub_scope {
  farkas_stub_scope() { RESETSfarkas_stubs_act = true; }
  ~farkas_stub_scope() { farkas_stubs_act = false; }
};

/* The linker's option --wrap leads the calls of a function here. Its arguments are integers or pointers. */
typedef long farkas_function(long, long, long);
template <typename Stub> __attribute__((no_sanitize("undefined"))) long farkas_stub_or_real(bool acts, Stub *stub, farkas_function *real, long a, long b, long c) {
  return (acts ? reinterpret_cast<farkas_function *>(reinterpret_cast<void (*)()>(stub)) : real)(a, b, c);
}
