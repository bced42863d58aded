// Calendar days in a shop's time zone.

/** A statement's period or time zone cannot be read. */
export class InvalidPeriod extends RangeError {
  override name = "InvalidPeriod";
}

/** The first and the last day, such as `2026-01-31`. Days in this form sort as text. */
export type Period = { from: string; to: string };

function daysOf(text: string): Period | undefined {
  const [, year, month, day] = /^([1-9]\d{3})(?:-(\d\d?)(?:-(\d\d?))?)?$/.exec(text.trim()) ?? [];
  const first = new Date(Date.UTC(Number(year), Number(month ?? 1) - 1, Number(day ?? 1)));
  // A date that does not exist overflows into another month.
  if (first.getUTCMonth() + 1 !== Number(month ?? 1)) return undefined;
  const last = day === undefined ? new Date(Date.UTC(Number(year), Number(month ?? 12), 0)) : first;
  return { from: first.toISOString().slice(0, 10), to: last.toISOString().slice(0, 10) };
}

/** Reads a year, a month, a day, or a range of them that includes both ends: `2026-01..2026-03`. */
export function parsePeriod(text: string): Period {
  const [first = "", last = first, extra] = text.split("..");
  const [from, to] = [daysOf(first)?.from, daysOf(last)?.to];
  if (from === undefined || to === undefined || extra !== undefined) {
    throw new InvalidPeriod(`"${text}" is not a period like 2026, 2026-01, 2026-01-31 or 2026-01..2026-03`);
  }
  if (to < from) throw new InvalidPeriod(`the period ends on ${to}, before it starts on ${from}`);
  return { from, to };
}

/** Turns Unix seconds into the time in an IANA time zone, such as `2026-01-31 23:59:59`. */
export function clockIn(timeZone: string): (time: number) => string {
  const unknown = new InvalidPeriod(`"${timeZone}" is not a time zone like America/Mexico_City or UTC`);
  // An abbreviation such as CST can mean several zones, and an offset ignores daylight saving time.
  if (!/^UTC$|\//i.test(timeZone)) throw unknown;
  let format: Intl.DateTimeFormat;
  try {
    format = new Intl.DateTimeFormat("en-US", {
      timeZone,
      hourCycle: "h23",
      year: "numeric",
      month: "2-digit",
      day: "2-digit",
      hour: "2-digit",
      minute: "2-digit",
      second: "2-digit",
    });
  } catch {
    throw unknown;
  }
  return (time) => {
    const parts = format.formatToParts(time * 1000).map(({ type, value }) => [type, value]);
    const { year, month, day, hour, minute, second } = Object.fromEntries(parts);
    return `${year}-${month}-${day} ${hour}:${minute}:${second}`;
  };
}
