/**
 * Shifts a process's clock by CLOCK_SHIFT_MS when it is preloaded with `--import`. Each SIGUSR2 sets the clock back by
 * an hour.
 */
const RealDate = Date;
let shiftMs = Number(process.env.CLOCK_SHIFT_MS ?? 0);

globalThis.Date = class ShiftedDate extends RealDate {
  constructor(...args) {
    if (args.length === 0) super(RealDate.now() + shiftMs);
    else super(...args);
  }
  static now() {
    return RealDate.now() + shiftMs;
  }
};

process.on("SIGUSR2", () => {
  shiftMs -= 3_600_000;
});
