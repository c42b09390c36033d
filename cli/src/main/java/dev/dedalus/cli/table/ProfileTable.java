package dev.dedalus.cli.table;

import dev.dedalus.cli.calibrate.ProgramCalibration;
import dev.dedalus.cost.MachineProfile;
import java.util.List;

/** What things cost on a machine, beside what is shipped. */
public final class ProfileTable {
  private static final int DIGITS = 3;

  private final TextTable table = new TextTable("CPU time in us", "#here", "#shipped");

  private ProfileTable() {}

  /** The prices, a line each. */
  public static String of(MachineProfile profile) {
    ProfileTable prices = new ProfileTable();
    MachineProfile shipped = MachineProfile.SHIPPED;
    prices.row("a batch read or written", profile.batchMicros(), shipped.batchMicros());
    prices.row("a message", profile.messageMicros(), shipped.messageMicros());
    prices.row("extra for a gate", profile.gateMicros(), shipped.gateMicros());
    prices.row("1,000 bytes", 1_000 * profile.byteMicros(), 1_000 * shipped.byteMicros());
    prices.row("a transient fact", profile.rowMicros().passing(), shipped.rowMicros().passing());
    prices.row("a derived row", profile.rowMicros().standing(), shipped.rowMicros().standing());
    prices.row("a row of a table", profile.rowMicros().stored(), shipped.rowMicros().stored());
    prices.row("a row with a timer", profile.rowMicros().timed(), shipped.rowMicros().timed());
    prices.row("a tick", profile.tickMicros(), shipped.tickMicros());
    prices.row("a row in the WAL", profile.loggedMicros(), shipped.loggedMicros());
    prices.row("an fsync of the WAL", profile.forceMicros(), shipped.forceMicros());
    prices.row("a router's message", profile.routerMessageMicros(), shipped.routerMessageMicros());
    prices.row("an HTTP call", profile.httpCallMicros(), shipped.httpCallMicros());
    return prices.table.text()
        + "\nwith "
        + profile.outstanding()
        + " requests in a batch at saturation; the busiest partition gets "
        + Numbers.decimal(profile.skew(), 2)
        + " times its share\n";
  }

  /** The calibrated costs of a program, a line for each component. */
  public static String of(List<ProgramCalibration.Fit> fits) {
    TextTable costs =
        new TextTable("CPU time in us", "#a batch", "#factor", "#a request", "#factor", "#error");
    fits.forEach(fit ->
        costs.row(
            fit.name(),
            Numbers.decimal(fit.fixedMicros(), 0),
            Numbers.decimal(fit.fixedFactor(), 2),
            Numbers.decimal(fit.marginalMicros(), 2),
            Numbers.decimal(fit.marginalFactor(), 2),
            Numbers.decimal(100 * fit.error(), 0) + " %"));
    return costs.text()
        + "\nA factor is relative to the prediction without calibration. The error is the largest\n"
        + "difference between the fitted costs and a measurement.\n";
  }

  private void row(String what, double here, double other) {
    table.row(what, Numbers.decimal(here, DIGITS), Numbers.decimal(other, DIGITS));
  }
}
