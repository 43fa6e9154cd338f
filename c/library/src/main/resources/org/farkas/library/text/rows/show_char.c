static inline void show_char(char one) { if (one > ' ' && one <= '~') show_bytes(&one, 1); else show_int((unsigned char)one); }
