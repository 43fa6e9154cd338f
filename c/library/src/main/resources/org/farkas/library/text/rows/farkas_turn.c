static int farkas_turn;
