/* The advisory logic of an airborne collision avoidance system. The variables are the inputs. */
enum advisory { UNRESOLVED, CLIMB, DESCEND };

int vertical_separation, high_confidence, reports_valid;
int own_altitude, own_rate, other_altitude;
int altitude_layer, up_separation, down_separation;
int other_intent, other_equipped, climb_inhibited;

int Own_Below_Threat(void) { return own_altitude < other_altitude ? 1 : 0; }

int Own_Above_Threat(void) { return other_altitude < own_altitude ? 1 : 0; }

int Positive_RA_Alt_Thresh(int layer)
{
    if (layer == 0)
        return 400;
    if (layer == 1)
        return 500;
    if (layer == 2)
        return 640;
    if (layer == 3)
        return 740;
    return 0;
}

int Inhibit_Biased_Climb(void) { return climb_inhibited ? up_separation + 100 : up_separation; }

int Non_Crossing_Biased_Climb(void)
{
    int limit = Positive_RA_Alt_Thresh(altitude_layer);
    if (Inhibit_Biased_Climb() > down_separation)
        return !Own_Below_Threat() || (Own_Below_Threat() && down_separation < limit);
    return Own_Above_Threat() && vertical_separation >= 300 && up_separation >= limit;
}

int Non_Crossing_Biased_Descend(void)
{
    int limit = Positive_RA_Alt_Thresh(altitude_layer);
    if (Inhibit_Biased_Climb() > down_separation)
        return Own_Below_Threat() && vertical_separation >= 300 && down_separation >= limit;
    return !Own_Above_Threat() || (Own_Above_Threat() && up_separation >= limit);
}

int alt_sep_test(void)
{
    int enabled = high_confidence && own_rate <= 600 && vertical_separation > 600;
    int intent_unknown = reports_valid && other_intent == 0;
    if (enabled && ((other_equipped && intent_unknown) || !other_equipped)) {
        int up = Non_Crossing_Biased_Climb() && Own_Below_Threat();
        int down = Non_Crossing_Biased_Descend() && Own_Above_Threat();
        if (up && down)
            return UNRESOLVED;
        if (up)
            return CLIMB;
        if (down)
            return DESCEND;
    }
    return UNRESOLVED;
}
