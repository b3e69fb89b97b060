# shellcheck shell=bash
# ReleaseTest runs this on a clean Debian, with $form set to packages or archives.
# The directory page has the shell blocks of docs/nomad.md.
: "${form:?}"
trap 'echo "line $LINENO failed: $BASH_COMMAND"' ERR
units=(productify-optimizer.service productify-scaler.service)

page() {
  (cd release && bash -euo pipefail "../page/$1")
}

await_log() { # unit, text
  local end=$((SECONDS + 300))
  until journalctl -u "$1" | grep "$2"; do
    ((SECONDS < end)) || return
    sleep 0.2
  done
}

optimize() {
  curl -s 'http://127.0.0.1:8080/optimize?explain=true' -H 'Content-Type: application/json' \
    -d @optimize-request.json "$@"
}

[[ -z $(command -v java) && ! -e /usr/lib/jvm ]]
cp nomad-autoscaler /usr/local/bin/

page checksums
page "install-$form"
page contents
[[ ! -e /etc/productify && -z $(find /opt ! -type l \( ! -user root -o -perm /022 \)) ]]
# It reports an unknown key without failing, so every line counts.
systemd-analyze verify "${units[@]}" 2>&1 | diff /dev/null -

page configure
# On a busy machine a first answer may be late, and a late answer holds the count.
printf '%s\n' OPTIMIZER_ONLY_TEST_DATA=true OPTIMIZER_REQUEST_TIMEOUT_MS=300000 \
  OPTIMIZER_JAVA_OPTS=-XX:TieredStopAtLevel=1 >>/etc/productify/optimizer.env
page start-optimizer
page link-plugin
page start-agent

[[ $(optimize -o /dev/null -w '%{http_code}') == 401 ]]
answer=$(optimize -f -H "Authorization: Bearer $(cut -d= -f2 /etc/productify/scaler.env)")
printf '\nanswer: %s\n' "$answer"
[[ -s /var/lib/productify-optimizer/data/decisions.db ]]

# The plugin logs this after its handshake with the agent.
await_log productify-scaler 'productify-scaler: configuration taken'
# Its class archive is still valid.
grep -qs productify-scaler.jsa /proc/[0-9]*/maps
for unit in "${units[@]}"; do
  systemctl is-active "$unit"
  [[ $(systemctl show --value -p NRestarts "$unit") == 0 ]]
done

page "swarmctl-$form"
groupadd docker
cp /etc/productify/{scaler,swarmctl}.env
systemd-analyze verify swarmctl.service 2>&1 | diff /dev/null -
systemctl start swarmctl
await_log swarmctl 'all counts stay'
curl -sf http://127.0.0.1:8889/healthz

tar -xzf release/productify-controller-*-linux-*.tar.gz -C /opt
tar -tzf release/productify-[0-9]*.tgz productify/Chart.yaml
# With its own Java it gets as far as asking the API server.
printf '%s\n' 'current-context: a' 'contexts: [{name: a, context: {cluster: a}}]' \
  'clusters: [{name: a, cluster: {server: "https://127.0.0.1:1"}}]' >/tmp/kubeconfig
said=$(KUBECONFIG=/tmp/kubeconfig OPTIMIZER_TOKEN=a /opt/productify-controller/productify-controller --address 127.0.0.1 2>&1) || true
grep 'the Lease default/productify-controller cannot be read' <<<"$said"

page "remove-$form"
[[ ! -e /opt/productify-optimizer && ! -e /opt/productify-scaler ]]
systemctl list-units --no-legend 'productify-*' | diff /dev/null -
