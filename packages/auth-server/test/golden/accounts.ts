// What accounts-1.jsonl.gz holds: a row of each table that a copy has. Release 0.2.0 wrote that file, and it never changes.
const AT = 1_790_000_000_000;
const [CHIEF, ZOE] = [AT, AT + 1];

const user = { disabled: 0, staff_role: null, email: null, password_hash: "not a hash", created_at: AT };

export const ACCOUNTS = {
  users: [
    { ...user, id: CHIEF, username: "Chief", username_key: "chief", role: "admin" },
    {
      ...user,
      id: ZOE,
      username: "zoe",
      username_key: "zoe",
      role: "bettor",
      staff_role: "trader",
      email: "zoe@example.org",
      disabled: 1,
    },
  ],
  user_audit: [
    {
      id: 1,
      at: AT,
      actor: CHIEF,
      user_id: ZOE,
      action: "role",
      before_value: "bettor",
      after_value: "trader",
      device: null,
      address: "192.0.2.1",
    },
  ],
  passkeys: [
    {
      id: 1,
      user_id: CHIEF,
      credential_id: "aB",
      long_credential_id: null,
      public_key: "pk",
      counter: 2 ** 32 - 1,
      transports: "usb",
      name: 'The "blue"\nkey',
      created_at: AT,
    },
  ],
  recovery_codes: [{ user_id: CHIEF, code_hash: "code" }],
  program_keys: [
    {
      id: 1,
      key_hash: "key",
      name: "odds",
      scope: "feed",
      user_id: CHIEF,
      created_by: CHIEF,
      created_at: AT,
      expires_at: AT + 9,
      ended_at: null,
      uses: 3,
      used_at: AT + 2,
    },
  ],
  invitations: [
    { id: 1, code_hash: "invitation", uses: 5, uses_left: 2, created_at: AT, expires_at: AT + 9 },
  ],
  identities: [{ identity_hash: "identity", user_id: ZOE }],
  site: [{ field: "name", content: '"Grün-Weiß ⚽"' }],
};
