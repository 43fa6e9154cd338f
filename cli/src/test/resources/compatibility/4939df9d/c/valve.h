struct valve {
    int position;
};

int read_pressure(void);
int valve_step(struct valve *valve);
