# Accounts and sshd settings of a test host. PASSWORD is that of all accounts.
ssh-keygen -A
rm -rf /root/.ssh
ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/test-key
groupadd --force corelink-admin
groupadd --force corelink-viewer
for user in anna ben admin; do
    ! id "$user" >/dev/null 2>&1 || userdel --force "$user"
    groupadd --force "$user"
    rm -rf "/home/${user:?}"
    useradd --create-home --shell /bin/bash --gid "$user" --groups corelink-viewer "$user"
    echo "$user:$PASSWORD" | chpasswd --crypt-method SHA512
done
usermod --append --groups corelink-admin,sudo admin
printf '%s\n' 'AuthorizedKeysFile /etc/ssh/test-key.pub' 'UsePAM yes' 'Subsystem sftp internal-sftp' >/etc/ssh/sshd_config
