// A gateway that includes the manual's site serves this module with the value true.
export const HAS_MANUAL = false;
