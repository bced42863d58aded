mod percent;
