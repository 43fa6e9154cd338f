// A string that the user bounds is not longer.
// options: --budget 30s --string s=8

// infeasible in ninth: s[8] true
int ninth(const char *s) { if (!s[8]) return 1; return 0; }
