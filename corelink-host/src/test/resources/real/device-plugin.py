"""device-plugin.py RESOURCE ID...: offers devices to the kubelet, and passes allocated ones in NVIDIA_VISIBLE_DEVICES.

It speaks version v1beta1 of the device plugin API. Every field it needs is length-delimited, so no generated code is required.
"""
import concurrent.futures
import pathlib
import sys
import threading

import grpc

DIRECTORY = pathlib.Path("/var/lib/kubelet/device-plugins")
resource, *device_ids = sys.argv[1:]
endpoint = resource.replace("/", "-") + ".sock"


def varint(number):
    return bytes([number]) if number < 0x80 else bytes([0x80 | number % 0x80]) + varint(number // 0x80)


def message(*fields):
    """Encodes pairs of a field number and bytes."""
    return b"".join(varint(8 * number + 2) + varint(len(content)) + content for number, content in fields)


def repeated(encoded):
    """Decodes a message whose only field is a repeated one."""
    items = []
    while encoded:
        end = next(index for index in range(1, len(encoded)) if encoded[index] < 0x80) + 1
        length = sum((byte % 0x80) * 0x80**place for place, byte in enumerate(encoded[1:end]))
        items.append(encoded[end:end + length])
        encoded = encoded[end + length:]
    return items


def list_and_watch(request, context):
    closed = threading.Event()
    context.add_callback(closed.set)
    yield message(*[(1, message((1, device.encode()), (2, b"Healthy"))) for device in device_ids])
    closed.wait()


def allocate(request, context):
    responses = []
    for container in repeated(request):
        variable = message((1, b"NVIDIA_VISIBLE_DEVICES"), (2, b",".join(repeated(container))))
        responses.append((1, message((1, variable))))
    return message(*responses)


server = grpc.server(concurrent.futures.ThreadPoolExecutor(max_workers=4))
server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("v1beta1.DevicePlugin", {
    "Allocate": grpc.unary_unary_rpc_method_handler(allocate),
    "GetDevicePluginOptions": grpc.unary_unary_rpc_method_handler(lambda request, context: message()),
    "ListAndWatch": grpc.unary_stream_rpc_method_handler(list_and_watch),
})])
(DIRECTORY / endpoint).unlink(missing_ok=True)
server.add_insecure_port(f"unix:{DIRECTORY / endpoint}")
server.start()

kubelet = grpc.insecure_channel(f"unix:{DIRECTORY}/kubelet.sock", options=[("grpc.default_authority", "localhost")])
registration = message((1, b"v1beta1"), (2, endpoint.encode()), (3, resource.encode()))
kubelet.unary_unary("/v1beta1.Registration/Register")(registration, wait_for_ready=True)
server.wait_for_termination()
