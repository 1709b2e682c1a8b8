/*
 * A stand-in for libnvidia-ml.so.1. Build: gcc -shared -fPIC -o libnvidia-ml.so.1 nvml.c -ldl
 * With -DOLD it lacks what drivers before 2020 lack: every function and structure of version 2 and later.
 * With -DLONG entries of processes have 32 bytes, as in the first drivers 535.
 * With -DNEW it lacks the functions for temperatures that CUDA 14 lacks.
 * Structures have the names of nvml.h. The file COMPARISON compares their sizes with those of a real driver.
 *
 * It reads what it answers from the file "machine" in its own folder, when it is initialised and whenever devices are
 * counted, so that a test can change the machine while a program runs. Each line is a key, a space, and a value; what
 * has no line is not supported. A value "!15" makes the function return 15.
 *
 *   driver, cuda (12040)   of the system;  process.PID  name of a process
 *   count                  number of GPUs, looked at when the library is initialised
 *   init                   "!9": what nvmlInit returns
 *   session                when it changes, all is UNINITIALIZED until the next nvmlInit
 *   hang                   name of a key: whoever asks for it waits until the line is gone
 *   GPU.handle             "!15": what asking for that GPU returns
 *   GPU.KEY                value of that GPU, see the functions below; bytes, milliwatts and KB/s as NVML has them
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { SUCCESS = 0, UNINITIALIZED = 1, INVALID = 2, UNSUPPORTED = 3, NOT_FOUND = 6, SMALL = 7, TIMEOUT = 10 };
enum { MAX_LINES = 8192, MAX_GPUS = 64, MAX_TEXT = 160, MAX_PARTS = 8 };

typedef unsigned long long u64;
typedef struct { char key[48]; char value[MAX_TEXT]; } line;
typedef struct { int gpu; int part; int listens; } device;

static line lines[MAX_LINES];
static int line_count;
static int initialised;
static char session[MAX_TEXT];
static unsigned count;
static u64 xid_told[MAX_GPUS]; /* once, however often the library is opened */
static device devices[MAX_GPUS][MAX_PARTS + 1]; /* the last is the GPU itself */

static int by_key(const void *a, const void *b) { return strcmp(((const line *)a)->key, ((const line *)b)->key); }

static void load(void) {
    Dl_info self;
    char path[4096];
    dladdr((void *)load, &self);
    snprintf(path, sizeof path, "%s", self.dli_fname);
    char *name = strrchr(path, '/');
    strcpy(name == NULL ? path : name + 1, "machine");
    FILE *file = fopen(path, "r");
    line_count = 0;
    while (file != NULL && line_count < MAX_LINES) {
        char text[256];
        if (fgets(text, sizeof text, file) == NULL) break;
        text[strcspn(text, "\n")] = 0;
        char *space = strchr(text, ' ');
        if (space == NULL) continue;
        *space = 0;
        snprintf(lines[line_count].key, sizeof lines[0].key, "%.47s", text);
        snprintf(lines[line_count].value, sizeof lines[0].value, "%.159s", space + 1);
        line_count++;
    }
    if (file != NULL) fclose(file);
    qsort(lines, line_count, sizeof(line), by_key);
}

static const char *find(const char *key) {
    line wanted;
    snprintf(wanted.key, sizeof wanted.key, "%.47s", key);
    line *found = bsearch(&wanted, lines, line_count, sizeof(line), by_key);
    return found == NULL ? NULL : found->value;
}

static int is_open(void) {
    const char *now = find("session");
    return initialised && strcmp(session, now == NULL ? "" : now) == 0;
}

/* The value of a key, or the code that it is to return. */
static int value_of(const char *key, const char **value) {
    if (!is_open()) return UNINITIALIZED;
    const char *hanging;
    while ((hanging = find("hang")) != NULL && strcmp(hanging, key) == 0) {
        usleep(5000);
        load();
    }
    *value = find(key);
    if (*value == NULL) return UNSUPPORTED;
    return **value == '!' ? atoi(*value + 1) : SUCCESS;
}

static int text_of(device *d, const char *name, const char **value) {
    char key[64];
    if (d->part < MAX_PARTS) snprintf(key, sizeof key, "%d.mig.%d.%s", d->gpu, d->part, name);
    else snprintf(key, sizeof key, "%d.%s", d->gpu, name);
    return value_of(key, value);
}

static int number(device *d, const char *name, u64 *out) {
    const char *value;
    int result = text_of(d, name, &value);
    if (result == SUCCESS) *out = strtoull(value, NULL, 0);
    return result;
}

static int number32(device *d, const char *name, unsigned *out) {
    u64 value = 0;
    int result = number(d, name, &value);
    if (result == SUCCESS) *out = (unsigned)value;
    return result;
}

static int copy(const char *value, char *out, unsigned size) {
    if (strlen(value) >= size) return SMALL;
    strcpy(out, value);
    return SUCCESS;
}

static int text(device *d, const char *name, char *out, unsigned size) {
    const char *value;
    int result = text_of(d, name, &value);
    return result == SUCCESS ? copy(value, out, size) : result;
}

static int init(void) {
    load();
    const char *wanted = find("init");
    if (wanted != NULL && *wanted == '!') return atoi(wanted + 1);
    const char *now = find("session");
    strcpy(session, now == NULL ? "" : now);
    const char *gpus = find("count");
    count = gpus == NULL ? 0 : atoi(gpus);
    for (int i = 0; i < MAX_GPUS; i++)
        for (int j = 0; j <= MAX_PARTS; j++) devices[i][j] = (device){.gpu = i, .part = j};
    initialised = 1;
    return SUCCESS;
}

static int get_count(unsigned *out) {
    load();
    if (!is_open()) return UNINITIALIZED;
    *out = count;
    return SUCCESS;
}

static int get_handle(unsigned index, device **out) {
    if (!is_open()) return UNINITIALIZED;
    if (index >= count) return INVALID;
    const char *value;
    char key[32];
    snprintf(key, sizeof key, "%u.handle", index);
    int result = value_of(key, &value);
    if (result != SUCCESS && result != UNSUPPORTED) return result;
    *out = &devices[index][MAX_PARTS];
    return SUCCESS;
}

int nvmlInit(void) { return init(); }
int nvmlShutdown(void) { initialised = 0; return SUCCESS; }
int nvmlDeviceGetCount(unsigned *out) { return get_count(out); }
int nvmlDeviceGetHandleByIndex(unsigned index, device **out) { return get_handle(index, out); }

int nvmlSystemGetDriverVersion(char *out, unsigned size) {
    const char *value;
    int result = value_of("driver", &value);
    return result == SUCCESS ? copy(value, out, size) : result;
}

int nvmlSystemGetCudaDriverVersion(int *out) {
    const char *value;
    int result = value_of("cuda", &value);
    if (result == SUCCESS) *out = atoi(value);
    return result;
}

int nvmlSystemGetProcessName(unsigned pid, char *out, unsigned size) {
    char key[32];
    const char *value;
    snprintf(key, sizeof key, "process.%u", pid);
    int result = value_of(key, &value);
    return result == SUCCESS ? copy(value, out, size) : result == UNSUPPORTED ? NOT_FOUND : result;
}

int nvmlDeviceGetName(device *d, char *out, unsigned size) { return text(d, "name", out, size); }
int nvmlDeviceGetUUID(device *d, char *out, unsigned size) { return text(d, "uuid", out, size); }
int nvmlDeviceGetSerial(device *d, char *out, unsigned size) { return text(d, "serial", out, size); }
int nvmlDeviceGetVbiosVersion(device *d, char *out, unsigned size) { return text(d, "vbios", out, size); }

typedef struct { char busIdLegacy[16]; unsigned domain, bus, device, ids, subsystem; char busId[32]; } nvmlPciInfo_t;

static int pci(device *d, nvmlPciInfo_t *out, size_t size) {
    nvmlPciInfo_t info = {0};
    int result = text(d, "bus", info.busId, sizeof info.busId);
    if (result == SUCCESS) {
        /* Without the upper half of the domain. */
        snprintf(info.busIdLegacy, sizeof info.busIdLegacy, "%.15s", info.busId + 4);
        memcpy(out, &info, size);
    }
    return result;
}

int nvmlDeviceGetPciInfo(device *d, nvmlPciInfo_t *out) { return pci(d, out, offsetof(nvmlPciInfo_t, busId)); }

typedef struct { u64 total, free, used; } nvmlMemory_t;

static int memory_of(device *d, nvmlMemory_t *out, u64 *reserved) {
    *reserved = 0;
    number(d, "memory.reserved", reserved);
    int result = number(d, "memory.total", &out->total);
    if (result == SUCCESS) result = number(d, "memory.used", &out->used);
    if (result == SUCCESS) out->free = out->total - out->used - *reserved;
    return result;
}

int nvmlDeviceGetMemoryInfo(device *d, nvmlMemory_t *out) {
    u64 reserved;
    int result = memory_of(d, out, &reserved);
    if (result == SUCCESS) out->used += reserved;
    return result;
}

int nvmlDeviceGetUtilizationRates(device *d, unsigned out[2]) {
    int result = number32(d, "util.gpu", &out[0]);
    return result == SUCCESS ? number32(d, "util.memory", &out[1]) : result;
}

int nvmlDeviceGetEncoderUtilization(device *d, unsigned *out, unsigned *period) {
    *period = 167000;
    return number32(d, "util.encoder", out);
}

int nvmlDeviceGetDecoderUtilization(device *d, unsigned *out, unsigned *period) {
    *period = 167000;
    return number32(d, "util.decoder", out);
}

const char *nvmlErrorString(int result) {
    switch (result) {
        case 1: return "Uninitialized";
        case 4: return "Insufficient Permissions";
        case 8: return "Insufficient External Power";
        case 9: return "Driver Not Loaded";
        case 14: return "Corrupted infoROM";
        case 15: return "GPU is lost";
        case 16: return "GPU requires reset";
        case 18: return "Driver/library version mismatch";
        case 27: return "System is not in ready state";
        default: return "Unknown Error";
    }
}

#ifndef NEW
int nvmlDeviceGetTemperature(device *d, int sensor, unsigned *out) {
    return sensor == 0 ? number32(d, "temperature", out) : INVALID;
}

int nvmlDeviceGetTemperatureThreshold(device *d, int type, unsigned *out) {
    return number32(d, type == 0 ? "temperature.shutdown" : "temperature.slowdown", out);
}
#endif

#ifndef OLD
typedef struct { unsigned version; int sensorType, temperature; } nvmlTemperature_v1_t;

int nvmlDeviceGetTemperatureV(device *d, nvmlTemperature_v1_t *out) {
    if (out->version != (sizeof *out | 1 << 24) || out->sensorType != 0) return 25;
    return number32(d, "temperature", (unsigned *)&out->temperature);
}

typedef struct { unsigned version; int marginTemperature; } nvmlMarginTemperature_v1_t;

/* Cards of this driver slow down 2 degrees beyond their margin. */
int nvmlDeviceGetMarginTemperature(device *d, nvmlMarginTemperature_v1_t *out) {
    if (out->version != (sizeof *out | 1 << 24)) return 25;
    unsigned now = 0, slowdown = 0;
    int result = number32(d, "temperature", &now);
    if (result == SUCCESS) result = number32(d, "temperature.slowdown", &slowdown);
    out->marginTemperature = (int)(slowdown - 2 - now);
    return result;
}
#endif

typedef struct {
    unsigned fieldId, scope;
    long long time, latency;
    int type, nvmlReturn;
    union { int number; u64 all; } value;
} nvmlFieldValue_t;

int nvmlDeviceGetFieldValues(device *d, int size, nvmlFieldValue_t *fields) {
    unsigned slowdown = 0, shutdown = 0, action = 0;
    int known = number32(d, "recovery", &action);
    int result = number32(d, "temperature.slowdown", &slowdown);
    if (result == SUCCESS) result = number32(d, "temperature.shutdown", &shutdown);
    for (int i = 0; i < size; i++) {
        fields[i].nvmlReturn = fields[i].fieldId == 193 || fields[i].fieldId == 194 ? result : UNSUPPORTED;
        fields[i].value.number = fields[i].fieldId == 194 ? -2 : (int)(slowdown - 2 - shutdown);
        if (fields[i].fieldId == 230) {
            fields[i].nvmlReturn = known;
            fields[i].value.number = (int)action;
        }
    }
    return SUCCESS;
}

int nvmlDeviceGetPowerUsage(device *d, unsigned *out) { return number32(d, "power", out); }
int nvmlDeviceGetEnforcedPowerLimit(device *d, unsigned *out) { return number32(d, "power.limit", out); }
int nvmlDeviceGetTotalEnergyConsumption(device *d, u64 *out) { return number(d, "energy", out); }
int nvmlDeviceGetPowerManagementDefaultLimit(device *d, unsigned *out) { return number32(d, "power.standard", out); }

int nvmlDeviceGetPowerManagementLimitConstraints(device *d, unsigned *lowest, unsigned *highest) {
    int result = number32(d, "power.lowest", lowest);
    return result == SUCCESS ? number32(d, "power.highest", highest) : result;
}

int nvmlDeviceGetFanSpeed(device *d, unsigned *out) { return number32(d, "fan", out); }

int nvmlDeviceGetClockInfo(device *d, int type, unsigned *out) {
    return type == 1 ? number32(d, "clock.sm", out) : type == 2 ? number32(d, "clock.memory", out) : INVALID;
}

int nvmlDeviceGetPerformanceState(device *d, unsigned *out) { return number32(d, "pstate", out); }
int nvmlDeviceGetCurrentClocksThrottleReasons(device *d, u64 *out) { return number(d, "throttle", out); }

int nvmlDeviceGetTotalEccErrors(device *d, int type, int counter, u64 *out) {
    char name[32];
    snprintf(name, sizeof name, "ecc.%s.%s", counter == 0 ? "volatile" : "aggregate",
             type == 0 ? "corrected" : "uncorrected");
    return number(d, name, out);
}

int nvmlDeviceGetRetiredPages(device *d, int cause, unsigned *pages, u64 *addresses) {
    unsigned found = 0;
    int result = number32(d, cause == 0 ? "retired.single" : "retired.double", &found);
    if (result != SUCCESS) return result;
    unsigned room = *pages;
    *pages = found;
    return addresses == NULL && found > room ? SMALL : SUCCESS;
}

int nvmlDeviceGetPcieThroughput(device *d, int counter, unsigned *out) {
    return number32(d, counter == 0 ? "pcie.tx" : "pcie.rx", out);
}

int nvmlDeviceGetCurrPcieLinkGeneration(device *d, unsigned *out) { return number32(d, "pcie.generation", out); }
int nvmlDeviceGetCurrPcieLinkWidth(device *d, unsigned *out) { return number32(d, "pcie.lanes", out); }
int nvmlDeviceGetMaxPcieLinkGeneration(device *d, unsigned *out) { return number32(d, "pcie.generation.both", out); }
int nvmlDeviceGetMaxPcieLinkWidth(device *d, unsigned *out) { return number32(d, "pcie.lanes.both", out); }
int nvmlDeviceGetComputeMode(device *d, unsigned *out) { return number32(d, "compute", out); }

int nvmlDeviceGetNvLinkState(device *d, unsigned link, unsigned *out) {
    char name[32];
    snprintf(name, sizeof name, "nvlink.%u", link);
    return number32(d, name, out);
}

/* "GPU.nvlink.LINK.remote" is the bus id at the other end. */
static int remote_pci(device *d, unsigned link, nvmlPciInfo_t *out, size_t size) {
    char name[32];
    nvmlPciInfo_t info = {0};
    snprintf(name, sizeof name, "nvlink.%u.remote", link);
    int result = text(d, name, info.busId, sizeof info.busId);
    if (result == SUCCESS && sscanf(info.busId, "%x:%x:%x", &info.domain, &info.bus, &info.device) == 3) memcpy(out, &info, size);
    return result;
}

int nvmlDeviceGetNvLinkRemotePciInfo(device *d, unsigned link, nvmlPciInfo_t *out) {
    return remote_pci(d, link, out, offsetof(nvmlPciInfo_t, busId));
}

/* "GPU.ancestor.OTHER" is a nvmlGpuTopologyLevel_t. */
int nvmlDeviceGetTopologyCommonAncestor(device *d, device *other, unsigned *out) {
    char name[32];
    snprintf(name, sizeof name, "ancestor.%d", other->gpu);
    return number32(d, name, out);
}

/* A process is "PID LETTERS BYTES"; the letters C, G, M are the lists that it is in. */
static int processes(device *d, char letter, unsigned *size, char *out, size_t stride) {
    if (!is_open()) return UNINITIALIZED;
    const char *value;
    unsigned found = 0, room = *size;
    int result = text_of(d, "processes", &value);
    if (result != SUCCESS) return result;
    /* "processes.C !4" refuses only one of the lists. */
    char list[16];
    snprintf(list, sizeof list, "processes.%c", letter);
    result = text_of(d, list, &value);
    if (result != SUCCESS && result != UNSUPPORTED) return result;
    for (unsigned i = 0;; i++) {
        char name[32], letters[8];
        unsigned pid;
        long long bytes;
        snprintf(name, sizeof name, "process.%u", i);
        if (text_of(d, name, &value) != SUCCESS) break;
        if (sscanf(value, "%u %7s %lld", &pid, letters, &bytes) != 3 || strchr(letters, letter) == NULL) continue;
        if (found < room) {
            memset(out + found * stride, 0xff, stride);
            memcpy(out + found * stride, &pid, sizeof pid);
            memcpy(out + found * stride + 8, &bytes, sizeof bytes);
        }
        found++;
    }
    *size = found;
    return found > room ? SMALL : SUCCESS;
}

int nvmlDeviceGetComputeRunningProcesses(device *d, unsigned *size, char *out) {
    return processes(d, 'C', size, out, 16);
}

int nvmlDeviceGetGraphicsRunningProcesses(device *d, unsigned *size, char *out) {
    return processes(d, 'G', size, out, 16);
}

int nvmlEventSetCreate(u64 *set) { *set = 4711; return is_open() ? SUCCESS : UNINITIALIZED; }
int nvmlEventSetFree(u64 set) { return set == 4711 ? SUCCESS : INVALID; }

int nvmlDeviceRegisterEvents(device *d, u64 types, u64 set) {
    if (set != 4711 || types != 8) return INVALID;
    d->listens = 1;
    return SUCCESS;
}

typedef struct {
    device *device;
    u64 eventType, eventData;
    unsigned gpuInstanceId, computeInstanceId;
} nvmlEventData_t;

int nvmlEventSetWait(u64 set, nvmlEventData_t *out, unsigned timeout) {
    if (set != 4711 || timeout != 0) return INVALID;
    for (unsigned i = 0; i < count; i++) {
        device *d = &devices[i][MAX_PARTS];
        u64 xid = 0;
        if (d->listens && number(d, "xid", &xid) == SUCCESS && xid != xid_told[i]) {
            xid_told[i] = xid;
            *out = (nvmlEventData_t){.device = d, .eventType = 8, .eventData = xid};
            return SUCCESS;
        }
    }
    return TIMEOUT;
}

#ifndef OLD
int nvmlInit_v2(void) { return init(); }
int nvmlDeviceGetCount_v2(unsigned *out) { return get_count(out); }
int nvmlDeviceGetHandleByIndex_v2(unsigned index, device **out) { return get_handle(index, out); }
int nvmlSystemGetCudaDriverVersion_v2(int *out) { return nvmlSystemGetCudaDriverVersion(out); }
int nvmlDeviceGetPciInfo_v3(device *d, nvmlPciInfo_t *out) { return pci(d, out, sizeof *out); }

int nvmlDeviceGetNvLinkRemotePciInfo_v2(device *d, unsigned link, nvmlPciInfo_t *out) {
    return remote_pci(d, link, out, sizeof *out);
}

typedef struct { unsigned version; u64 total, reserved, free, used; } nvmlMemory_v2_t;

int nvmlDeviceGetMemoryInfo_v2(device *d, nvmlMemory_v2_t *out) {
    nvmlMemory_t plain = {0};
    if (out->version != (sizeof *out | 2 << 24)) return 25;
    int result = memory_of(d, &plain, &out->reserved);
    out->total = plain.total;
    out->free = plain.free;
    out->used = plain.used;
    return result;
}

int nvmlDeviceGetCurrentClocksEventReasons(device *d, u64 *out) { return number(d, "throttle", out); }
int nvmlDeviceGetGpuMaxPcieLinkGeneration(device *d, unsigned *out) { return number32(d, "pcie.generation.card", out); }

int nvmlDeviceGetRemappedRows(device *d, unsigned *corrected, unsigned *uncorrected, unsigned *pending,
                              unsigned *failed) {
    *pending = *failed = 0;
    number32(d, "remapped.pending", pending);
    number32(d, "remapped.failed", failed);
    int result = number32(d, "remapped.corrected", corrected);
    return result == SUCCESS ? number32(d, "remapped.uncorrected", uncorrected) : result;
}

typedef struct {
    unsigned pid;
    u64 usedGpuMemory;
    unsigned gpuInstanceId, computeInstanceId;
#ifdef LONG
    u64 usedGpuCcProtectedMemory;
#endif
} nvmlProcessInfo_t;

int nvmlDeviceGetComputeRunningProcesses_v2(device *d, unsigned *size, char *out) {
    return processes(d, 'C', size, out, sizeof(nvmlProcessInfo_t));
}

int nvmlDeviceGetComputeRunningProcesses_v3(device *d, unsigned *size, char *out) {
    return processes(d, 'C', size, out, sizeof(nvmlProcessInfo_t));
}

int nvmlDeviceGetGraphicsRunningProcesses_v2(device *d, unsigned *size, char *out) {
    return processes(d, 'G', size, out, sizeof(nvmlProcessInfo_t));
}

int nvmlDeviceGetGraphicsRunningProcesses_v3(device *d, unsigned *size, char *out) {
    return processes(d, 'G', size, out, sizeof(nvmlProcessInfo_t));
}

int nvmlDeviceGetMPSComputeRunningProcesses_v2(device *d, unsigned *size, char *out) {
    return processes(d, 'M', size, out, sizeof(nvmlProcessInfo_t));
}

int nvmlDeviceGetMPSComputeRunningProcesses_v3(device *d, unsigned *size, char *out) {
    return processes(d, 'M', size, out, sizeof(nvmlProcessInfo_t));
}

int nvmlDeviceGetNumaNodeId(device *d, unsigned *out) { return number32(d, "numa", out); }

int nvmlDeviceGetMigMode(device *d, unsigned *now, unsigned *pending) {
    *pending = 0;
    return number32(d, "mig", now);
}

int nvmlDeviceGetMaxMigDeviceCount(device *d, unsigned *out) {
    *out = MAX_PARTS;
    return d->part == MAX_PARTS ? SUCCESS : UNSUPPORTED;
}

int nvmlDeviceGetMigDeviceHandleByIndex(device *d, unsigned index, device **out) {
    unsigned instance;
    *out = &devices[d->gpu][index];
    return number32(*out, "instance", &instance) == SUCCESS ? SUCCESS : NOT_FOUND;
}

int nvmlDeviceGetGpuInstanceId(device *d, unsigned *out) { return number32(d, "instance", out); }
int nvmlDeviceGetComputeInstanceId(device *d, unsigned *out) { return number32(d, "compute", out); }
int nvmlDeviceGetAttributes_v2(device *d, unsigned *out) { return number32(d, "processors", out); }
int nvmlEventSetWait_v2(u64 set, nvmlEventData_t *out, unsigned timeout) { return nvmlEventSetWait(set, out, timeout); }

typedef struct { char cluster[16]; unsigned status, clique; unsigned char state; } nvmlGpuFabricInfo_t;
typedef struct { unsigned version; char cluster[16]; unsigned status, clique; unsigned char state; unsigned health; } nvmlGpuFabricInfo_v2_t;

static int fabric(device *d, unsigned char *state, unsigned *status) {
    unsigned found = 0;
    int result = number32(d, "fabric.state", &found);
    *state = (unsigned char)found;
    *status = SUCCESS;
    number32(d, "fabric.status", status);
    return result;
}

int nvmlDeviceGetGpuFabricInfo(device *d, nvmlGpuFabricInfo_t *out) { return fabric(d, &out->state, &out->status); }

int nvmlDeviceGetGpuFabricInfoV(device *d, nvmlGpuFabricInfo_v2_t *out) {
    return out->version == (sizeof *out | 2 << 24) ? fabric(d, &out->state, &out->status) : 25;
}

int nvmlDeviceGetVirtualizationMode(device *d, unsigned *out) { return number32(d, "virtualization", out); }

typedef struct { unsigned code, featureState; char info[128], product[128]; unsigned featureEnabled, expiry[4]; } nvmlGridLicensableFeature_t;
typedef struct { unsigned supported, licensableFeaturesCount; nvmlGridLicensableFeature_t gridLicensableFeatures[3]; } nvmlGridLicensableFeatures_t;

/* "GPU.licensed" is the state of the second of two features. */
int nvmlDeviceGetGridLicensableFeatures_v4(device *d, nvmlGridLicensableFeatures_t *out) {
    *out = (nvmlGridLicensableFeatures_t){1, 2, {{.code = 1}, {.code = 4, .featureEnabled = 1}}};
    return number32(d, "licensed", &out->gridLicensableFeatures[1].featureState);
}

typedef struct { unsigned environment, ccFeature, tools; } nvmlConfComputeSystemState_t;

/* The keys of GPU 0 stand for the system. */
int nvmlSystemGetConfComputeState(nvmlConfComputeSystemState_t *out) { return number32(&devices[0][MAX_PARTS], "confidential", &out->ccFeature); }
int nvmlSystemGetConfComputeGpusReadyState(unsigned *out) { return number32(&devices[0][MAX_PARTS], "confidential.ready", out); }

typedef struct { device *of; u64 order; } gpm_sample;
typedef struct { unsigned version, isSupportedDevice; } nvmlGpmSupport_t;
typedef struct { unsigned id; int nvmlReturn; double value; char *names[3]; } nvmlGpmMetric_t;
typedef struct { unsigned version, numMetrics; gpm_sample *sample1, *sample2; nvmlGpmMetric_t metrics[333]; } nvmlGpmMetricsGet_t;

static int gpm_allocated;
static u64 gpm_taken;

int nvmlGpmQueryDeviceSupport(device *d, nvmlGpmSupport_t *out) { return out->version == 1 ? number32(d, "gpm", &out->isSupportedDevice) : 25; }

/* Runs out of memory if samples leak. */
int nvmlGpmSampleAlloc(gpm_sample **out) {
    if (gpm_allocated > (int)count) return 20;
    gpm_allocated++;
    *out = calloc(1, sizeof **out);
    return SUCCESS;
}

int nvmlGpmSampleFree(gpm_sample *sample) { gpm_allocated--; free(sample); return SUCCESS; }

int nvmlGpmSampleGet(device *d, gpm_sample *sample) {
    unsigned supported;
    *sample = (gpm_sample){d, ++gpm_taken};
    return number32(d, "gpm", &supported);
}

/* "GPU.gpm.ID" is the metric with that number. */
int nvmlGpmMetricsGet(nvmlGpmMetricsGet_t *get) {
    if (get->version != 1) return 25;
    if (get->sample1->of != get->sample2->of || get->sample1->order >= get->sample2->order) return INVALID;
    for (unsigned i = 0; i < get->numMetrics; i++) {
        char name[32];
        const char *value;
        snprintf(name, sizeof name, "gpm.%u", get->metrics[i].id);
        get->metrics[i].nvmlReturn = text_of(get->sample1->of, name, &value);
        if (get->metrics[i].nvmlReturn == SUCCESS) get->metrics[i].value = atof(value);
    }
    return SUCCESS;
}
#endif

#ifdef COMPARISON
#include COMPARISON
#endif
