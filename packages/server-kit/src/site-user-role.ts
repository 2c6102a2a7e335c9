/** The role in the token of a site's user. No account has it, so whatever does not know these tokens refuses them. */
export const SITE_USER_ROLE = "siteUser";
