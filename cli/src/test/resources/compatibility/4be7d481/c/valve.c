int read_pressure(void);

int valve_opening(unsigned char demand) {
  if (demand > 300) return -1;
  if (read_pressure() > LIMIT) return 0;
  return demand;
}
