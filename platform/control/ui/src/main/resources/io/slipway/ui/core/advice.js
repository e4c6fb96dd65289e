// The masters advise those who use commands and the API. For these codes of errors, the UI has advice of its own.
const REOPEN = 'Somebody else has changed or deleted it since you opened it. Nothing was changed; open it again.';

const OWN = {
  changed: () => REOPEN,
  unauthenticated: () => 'Your login has ended. Reload the page to log in again.',
  locked: () => 'A deployment that is still running changes the same services. Wait for it, or replace it.',
  'invalid-definition': cause => cause.replace('Object is not valid', 'The definition has errors'),
  conflict: cause => cause,
  ERR_SECRET_EXISTS: cause => `${cause} Choose another name, or use Change in its row.`,
  ERR_SECRET_IN_USE: cause => `${cause} To delete it anyway, open this dialog again.`,
  ERR_LAST_ADMIN: () => 'This is the last admin, so nobody could manage users. Make another user an admin first.',
};

/** A clause that names an option of a command, a parameter or a method. */
const FOREIGN = /\s--[a-z]|\?force=|'force'|\b(PATCH|POST|PUT)\b/;

/** The text to show for an error. Without advice for its code, that is its message. */
export function inOwnWords(code, message) {
  if (!Object.hasOwn(OWN, code)) return message;
  const cause = message.split(/(?<=[.;])\s+/).filter((clause, i) => i === 0 || !FOREIGN.test(clause)).join(' ');
  return OWN[code](cause.replace(/[.;]?$/, '.'));
}

/** Marathon and Mesos have no codes in their errors. */
export const codeOf = (status, body) =>
  body?.code ?? (status === 409 ? (body?.deployments ? 'locked' : 'conflict') : '');
