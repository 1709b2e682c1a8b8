# Prometheus rules for CoreLink. They work no matter how many nodes and sites you scrape.
# prometheus.yml: rule_files: [corelink-rules.yml]
groups:
  # Records the metric names of dcgm-exporter and nvidia_gpu_exporter, so that their dashboards work. Those filter by job and instance, so instance is set to the node name.
  - name: corelink-gpu-names
    rules:
      - record: corelink:gpu_names
        expr: max by (job, site, instance, node, gpu, index, name, uuid, UUID, Hostname, modelName, device, driver_version) (label_replace(label_replace(label_replace(label_replace(label_replace(label_replace(label_replace(label_replace(max by (site, node, host, gpu, model, uuid, driver_version) (corelink_gpu_info), "instance", "$1", "host", "(.*)"), "Hostname", "$1", "host", "(.*)"), "index", "$1", "gpu", "(.*)"), "name", "$1", "model", "(.*)"), "modelName", "$1", "model", "(.*)"), "UUID", "$1", "uuid", "(.*)"), "device", "nvidia$1", "gpu", "(.*)"), "job", "corelink", "", ""))
      - record: DCGM_FI_DEV_GPU_UTIL
        expr: 100 * max by (site, node, gpu) (corelink_gpu_utilization_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_MEM_COPY_UTIL
        expr: 100 * max by (site, node, gpu) (corelink_gpu_memory_utilization_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_ENC_UTIL
        expr: 100 * max by (site, node, gpu) (corelink_gpu_encoder_utilization_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_DEC_UTIL
        expr: 100 * max by (site, node, gpu) (corelink_gpu_decoder_utilization_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_FB_USED
        expr: max by (site, node, gpu) (corelink_gpu_memory_used_bytes) / 1048576 * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_FB_FREE
        expr: (max by (site, node, gpu) (corelink_gpu_memory_total_bytes) - max by (site, node, gpu) (corelink_gpu_memory_used_bytes) - (max by (site, node, gpu) (corelink_gpu_memory_reserved_bytes) or 0 * max by (site, node, gpu) (corelink_gpu_memory_used_bytes))) / 1048576 * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_GPU_TEMP
        expr: max by (site, node, gpu) (corelink_gpu_temperature_celsius) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_POWER_USAGE
        expr: max by (site, node, gpu) (corelink_gpu_power_draw_watts) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_SM_CLOCK
        expr: max by (site, node, gpu) (corelink_gpu_sm_clock_hertz) / 1000000 * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_MEM_CLOCK
        expr: max by (site, node, gpu) (corelink_gpu_memory_clock_hertz) / 1000000 * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_DEV_XID_ERRORS
        expr: max by (site, node, gpu) (corelink_gpu_last_xid) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_PROF_SM_ACTIVE
        expr: max by (site, node, gpu) (corelink_gpu_sm_active_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_PROF_PIPE_TENSOR_ACTIVE
        expr: max by (site, node, gpu) (corelink_gpu_tensor_active_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: DCGM_FI_PROF_DRAM_ACTIVE
        expr: max by (site, node, gpu) (corelink_gpu_dram_active_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_utilization_gpu_ratio
        expr: max by (site, node, gpu) (corelink_gpu_utilization_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_utilization_memory_ratio
        expr: max by (site, node, gpu) (corelink_gpu_memory_utilization_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_memory_used_bytes
        expr: max by (site, node, gpu) (corelink_gpu_memory_used_bytes) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_memory_total_bytes
        expr: max by (site, node, gpu) (corelink_gpu_memory_total_bytes) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_temperature_gpu
        expr: max by (site, node, gpu) (corelink_gpu_temperature_celsius) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_power_draw_watts
        expr: max by (site, node, gpu) (corelink_gpu_power_draw_watts) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_enforced_power_limit_watts
        expr: max by (site, node, gpu) (corelink_gpu_power_limit_watts) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_energy_joules_total
        expr: max by (site, node, gpu) (corelink_gpu_energy_joules_total) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_fan_speed_ratio
        expr: max by (site, node, gpu) (corelink_gpu_fan_speed_ratio) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_pstate
        expr: max by (site, node, gpu) (corelink_gpu_performance_state) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_current_sm_clock_hz
        expr: max by (site, node, gpu) (corelink_gpu_sm_clock_hertz) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_current_graphics_clock_hz
        expr: max by (site, node, gpu) (corelink_gpu_sm_clock_hertz) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_current_memory_clock_hz
        expr: max by (site, node, gpu) (corelink_gpu_memory_clock_hertz) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_pcie_throughput_tx_bytes_per_second
        expr: max by (site, node, gpu) (corelink_gpu_pcie_sent_bytes_per_second) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_pcie_throughput_rx_bytes_per_second
        expr: max by (site, node, gpu) (corelink_gpu_pcie_received_bytes_per_second) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_ecc_errors_uncorrected_aggregate_total
        expr: max by (site, node, gpu) (corelink_gpu_lifetime_uncorrected_errors_total) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_xid_errors_total
        expr: max by (site, node, gpu) (corelink_gpu_xid_errors) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_event_reasons_gpu_idle
        expr: max by (site, node, gpu) (corelink_gpu_throttled{reason="idle"}) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_event_reasons_applications_clocks_setting
        expr: max by (site, node, gpu) (corelink_gpu_throttled{reason="application-clocks"}) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_event_reasons_sw_power_cap
        expr: max by (site, node, gpu) (corelink_gpu_throttled{reason="power-cap"}) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_event_reasons_sync_boost
        expr: max by (site, node, gpu) (corelink_gpu_throttled{reason="sync-boost"}) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_event_reasons_sw_thermal_slowdown
        expr: max by (site, node, gpu) (corelink_gpu_throttled{reason="software-thermal"}) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_event_reasons_hw_thermal_slowdown
        expr: max by (site, node, gpu) (corelink_gpu_throttled{reason="hardware-thermal"}) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_clocks_event_reasons_hw_power_brake_slowdown
        expr: max by (site, node, gpu) (corelink_gpu_throttled{reason="power-brake"}) * on (site, node, gpu) group_left (job, instance, index, name, uuid, UUID, Hostname, modelName, device) corelink:gpu_names
      - record: nvidia_smi_gpu_info
        expr: corelink:gpu_names
      # PromQL can't turn a label into a number, so each index is listed.
      - record: nvidia_smi_index
        expr: 0 * corelink:gpu_names{gpu="0"} + 0 or 0 * corelink:gpu_names{gpu="1"} + 1 or 0 * corelink:gpu_names{gpu="2"} + 2 or 0 * corelink:gpu_names{gpu="3"} + 3 or 0 * corelink:gpu_names{gpu="4"} + 4 or 0 * corelink:gpu_names{gpu="5"} + 5 or 0 * corelink:gpu_names{gpu="6"} + 6 or 0 * corelink:gpu_names{gpu="7"} + 7 or 0 * corelink:gpu_names{gpu="8"} + 8 or 0 * corelink:gpu_names{gpu="9"} + 9 or 0 * corelink:gpu_names{gpu="10"} + 10 or 0 * corelink:gpu_names{gpu="11"} + 11 or 0 * corelink:gpu_names{gpu="12"} + 12 or 0 * corelink:gpu_names{gpu="13"} + 13 or 0 * corelink:gpu_names{gpu="14"} + 14 or 0 * corelink:gpu_names{gpu="15"} + 15

  # These alerts follow CoreLink's own checks. See docs/problems.html for the values of the "problem" label.
  - name: corelink-alerts
    rules:
      - alert: CoreLinkNodeDown
        expr: max by (site, node, host) (corelink_node_problem_start_timestamp_seconds{problem="down"})
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.host }} is offline"}
      - alert: CoreLinkGpuLost
        expr: max by (site, node, host, gpu) (corelink_node_problem_start_timestamp_seconds{problem="gpu-lost", gpu!=""})
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "GPU {{ $labels.gpu }} on {{ $labels.host }} is lost or reports an error"}
      - alert: CoreLinkGpuProblem
        expr: max by (site, node, host) (corelink_node_problem_start_timestamp_seconds{problem="gpu-lost", gpu=""})
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The GPUs on {{ $labels.host }} can't be read, or one is missing"}
      # Uses the throttle reason, because a GPU that is hot but not throttled doesn't need a notification.
      - alert: CoreLinkGpuHot
        expr: max by (site, node, host, gpu) (corelink_gpu_throttled{reason=~".*thermal"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "GPU {{ $labels.gpu }} on {{ $labels.host }} is thermally throttled"}
      - alert: CoreLinkDiskFull
        expr: max by (site, node, host) (corelink_node_problem_start_timestamp_seconds{problem="disk"})
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "A disk on {{ $labels.host }} is nearly full"}
      - alert: CoreLinkCertificateExpires
        expr: max by (site, node, host) (corelink_node_problem_start_timestamp_seconds{problem="cert"})
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "CoreLink's TLS certificate on {{ $labels.host }} expires soon"}
      - alert: CoreLinkClockOff
        expr: max by (site, node, host) (corelink_node_problem_start_timestamp_seconds{problem="clock"})
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The clock on {{ $labels.host }} is off by more than a second"}
      - alert: CoreLinkProblem
        expr: max by (site, node, host, gpu, problem) (corelink_node_problem_start_timestamp_seconds{problem=~"memory|xid|recovery|driver-replaced|mount|link|unlisted|run-stalled|stuck-load|read-only|unmounted|fabric|vgpu-license|confidential|nvlink-down|pcie-lanes|slow-pcie|slow-gpu|fails-jobs|slurm-node|ram"})
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.host }}{{ with $labels.gpu }} GPU {{ . }}{{ end }} needs attention ({{ $labels.problem }})"}
      - alert: CoreLinkUncleanReboot
        expr: max by (site, node, host) (corelink_node_remark_start_timestamp_seconds{problem="reboot"})
        labels: {severity: info}
        annotations: {summary: "{{ $labels.host }} rebooted without a clean shutdown"}
      - alert: CoreLinkGpuIdle
        expr: max by (site, node, host, gpu) (corelink_node_remark_start_timestamp_seconds{problem="held"})
        for: 2h
        labels: {severity: info}
        annotations: {summary: "GPU {{ $labels.gpu }} on {{ $labels.host }} is allocated but idle"}
