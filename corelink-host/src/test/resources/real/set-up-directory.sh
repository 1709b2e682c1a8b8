# OpenLDAP with the users dora and denied, and an SSSD that allows only dora. libpam-sss has added its own PAM rules.
mkdir -p /srv/ldap
{
    printf 'include /etc/ldap/schema/%s.schema\n' core cosine nis
    printf '%s\n' 'moduleload /usr/lib/ldap/back_mdb' 'database mdb' 'suffix dc=lab' 'directory /srv/ldap'
} >/srv/slapd.conf
person() {
    printf '%s\n' '' "dn: uid=$1,dc=lab" 'objectClass: '{account,posixAccount} "uid: $1" "cn: $1" "uidNumber: $2" "gidNumber: $2" \
        'homeDirectory: /tmp' 'loginShell: /bin/bash'
    groupadd --gid "$2" "$1"
}
{ printf '%s\n' 'dn: dc=lab' 'objectClass: domain' 'dc: lab' && person dora 30001 && person denied 30002; } | slapadd -f /srv/slapd.conf
systemd-run --quiet --service-type=forking slapd -f /srv/slapd.conf -h ldap://127.0.0.1
printf '%s\n' '[sssd]' 'domains = lab' 'services = nss, pam' '[domain/lab]' 'id_provider = ldap' 'ldap_uri = ldap://127.0.0.1' \
    'ldap_search_base = dc=lab' 'ldap_id_use_start_tls = false' 'access_provider = simple' 'simple_allow_users = dora' >/etc/sssd/sssd.conf
chmod 600 /etc/sssd/sssd.conf
systemctl restart sssd
