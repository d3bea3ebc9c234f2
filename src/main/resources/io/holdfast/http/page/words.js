/** How the page writes durations, numbers and times. */
const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const whole = (ms, unit) => Math.floor(Math.max(ms, 0) / unit);
const two = number => String(number).padStart(2, '0');

/** 14 min 08 s */
export function duration(ms) {
  if (ms < MINUTE) {
    return `${whole(ms, SECOND)} s`;
  }
  if (ms < HOUR) {
    return `${whole(ms, MINUTE)} min ${two(whole(ms % MINUTE, SECOND))} s`;
  }
  return ms < DAY ? `${whole(ms, HOUR)} h ${two(whole(ms % HOUR, MINUTE))} min`
    : `${whole(ms, DAY)} d ${whole(ms % DAY, HOUR)} h`;
}

/** 14 min, where there is little room */
export function roughly(ms) {
  return duration(ms).split(' ').slice(0, 2).join(' ');
}

const grouped = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const short = new Intl.NumberFormat('en', {
  notation: 'compact', maximumSignificantDigits: 3, maximumFractionDigits: 1, roundingPriority: 'lessPrecision',
});

/** 1,842 */
export const number = value => grouped.format(value);

/** 18.4K, 212 or 0.9 */
export const figure = value => short.format(value >= 10 && value < 1000 ? Math.round(value) : value);

/** The words that follow a count, where the two are shown apart. */
export const wordsFor = (count, one, many) => count === 1 ? one : many;

/** 1 caller waits, 2 callers wait */
export const counted = (count, one, many) => `${number(count)} ${wordsFor(count, one, many)}`;

const UNITS = ['KiB', 'MiB', 'GiB', 'TiB'];

/** 512 bytes, 1.5 KiB or 1 MiB. It takes the next unit before a figure would need a K of its own. */
export function byteSize(bytes) {
  const unit = UNITS.findLastIndex((name, at) => Math.round(bytes / 1024 ** at) >= 1000);
  return unit < 0 ? counted(bytes, 'byte', 'bytes') : `${figure(bytes / 1024 ** (unit + 1))} ${UNITS[unit]}`;
}

function shareOfOwn(permitted, all) {
  if (permitted === 0) {
    return 'none of its own operations';
  }
  return all === 1 ? 'its only operation'
    : `${permitted === all ? 'all' : number(permitted)} of its ${counted(all, 'operation', 'operations')}`;
}

/**
 * Says how many operations a user may call. Those that every object has are counted apart from those of its class.
 *
 * @param {{may: boolean, common: boolean}[]} operations
 */
export function mayCall(operations) {
  const own = operations.filter(({ common }) => !common);
  const others = operations.filter(({ common, may }) => common && may).length;
  const parts = [
    own.length > 0 && shareOfOwn(own.filter(({ may }) => may).length, own.length),
    others > 0 && `${counted(others, 'operation', 'operations')} that every object has`,
  ];
  return `You may call ${parts.filter(Boolean).join(', and ') || 'no operation'}`;
}

/** a, b and c */
export const listed = new Intl.ListFormat('en', { type: 'conjunction' });

const clock = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });

/** The time of day, 15:41, of an event that happened `ago` ms before `now`. */
export const timeOfDay = (now, ago) => clock.format(new Date(now - ago));
